// The table of `kubectl create` subcommands. Each alias follows its command.

import type { Verbs } from '../invocation.ts';
import { clusterRoleBinding, roleBinding } from './role-binding.ts';
import { configMap } from './config-map.ts';
import { ingress } from './ingress.ts';
import { budget, priorityClass, quota } from './quota-pdb-priority.ts';
import { namespace, serviceAccount } from './namespace-and-service-account.ts';
import { clusterRole, role } from './role.ts';
import { secret } from './secret.ts';
import { service } from './service.ts';
import { token } from './token.ts';
import { cronJob, deployment, job } from './workloads.ts';

export const GENERATORS: Verbs = {
  clusterrole: clusterRole,
  clusterrolebinding: clusterRoleBinding,
  configmap: configMap,
  cm: configMap,
  cronjob: cronJob,
  cj: cronJob,
  deployment,
  deploy: deployment,
  ingress,
  ing: ingress,
  job,
  namespace,
  ns: namespace,
  poddisruptionbudget: budget,
  pdb: budget,
  priorityclass: priorityClass,
  pc: priorityClass,
  quota,
  resourcequota: quota,
  role,
  rolebinding: roleBinding,
  secret,
  service,
  svc: service,
  serviceaccount: serviceAccount,
  sa: serviceAccount,
  token,
};
