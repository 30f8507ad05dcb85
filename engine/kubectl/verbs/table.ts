// Every verb there is, one row each. A page loads this file when somebody
// types a verb that preloaded.ts lacks.

import type { Verbs } from '../invocation.ts';
import { apiResources, apiVersions } from './api-resources.ts';
import { VERBS_AT_HAND } from './preloaded.ts';
import { auth } from './auth.ts';
import { autoscale } from './autoscale.ts';
import { config } from './config.ts';
import { cp } from './cp.ts';
import { debug } from './debug.ts';
import { describe } from './describe.ts';
import { diff } from './diff.ts';
import { drain } from './drain.ts';
import { edit } from './edit.ts';
import { ELSEWHERE } from './unsupported.ts';
import { events } from './events.ts';
import { exec } from './exec.ts';
import { explain } from './explain.ts';
import { expose } from './expose.ts';
import { get } from './get.ts';
import { kustomize } from './kustomize.ts';
import { logs } from './logs.ts';
import { options } from './options.ts';
import { portForward } from './port-forward.ts';
import { replace } from './replace.ts';
import { rollout } from './rollout.ts';
import { scale } from './scale.ts';
import { set } from './set.ts';
import { top } from './top.ts';
import { clusterInfo, version } from './version.ts';
import { wait } from './wait.ts';

export const VERBS: Verbs = {
  ...ELSEWHERE,
  ...VERBS_AT_HAND,
  'api-resources': apiResources,
  'api-versions': apiVersions,
  auth,
  autoscale,
  'cluster-info': clusterInfo,
  config,
  cp,
  debug,
  describe,
  diff,
  drain,
  edit,
  events,
  exec,
  explain,
  expose,
  get,
  kustomize,
  logs,
  options,
  'port-forward': portForward,
  replace,
  rollout,
  scale,
  set,
  top,
  version,
  wait,
};
