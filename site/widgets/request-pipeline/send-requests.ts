// Sends every request that the pipeline widget offers to a lesson's simulated
// API server. This file imports the engine, so pages must not load it.
import type { Cluster, Followed, Passage } from '../../../engine/index.ts';
import { lessonCluster } from '../../client/lesson-run.ts';
import { ask } from '../panel/send-request.ts';
import { markedLines } from '../player/change.ts';
import { yamlLines } from '../player/yaml.ts';
import { MANIFESTS, SENDERS } from './sample-requests.ts';
import type { Manifest, Sender } from './sample-requests.ts';
import type { Line, Visit, Visits } from './request-result.ts';

const SERVER = 'kube-apiserver';
/** How many characters of a token the page shows. */
const TOKEN_SHOWN = 16;

async function tokenOf(
  cluster: Cluster, { account, madeUp }: Sender,
): Promise<string | undefined> {
  if (account === undefined) return madeUp;
  const api = {
    verb: 'create', group: '', version: 'v1', resource: 'serviceaccounts',
    subresource: 'token', namespace: 'default', name: account,
    body: { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest' },
  };
  const { status } = await ask<{ readonly status: { readonly token: string } }>(
    cluster, SERVER, { api });
  return status.token;
}

/** Diffs the object after each pipeline stage, to find which stage added each
 *  line. */
function linesOf(body: object, passages: readonly Passage[]): readonly Line[] {
  let lines: readonly Line[] | undefined;
  for (const { guard: by, object } of passages) {
    if (object === undefined) continue;
    const old = lines ?? yamlLines(body).map((text) => ({ text }));
    let next = 0;
    lines = markedLines(old.map(({ text }) => text), yamlLines(object))
      .flatMap(({ mark, text }): Line[] => {
        if (mark === '+') return [{ text, by }];
        next += 1;
        return mark === '-' ? [] : [old[next - 1]!];
      });
  }
  return lines ?? [];
}

function sentLines({ path, body }: Manifest, token?: string): string[] {
  const shown = token !== undefined && token.length > TOKEN_SHOWN
    ? `${token.slice(0, TOKEN_SHOWN)}…` : token;
  const headers = shown === undefined ? [] : [`Authorization: Bearer ${shown}`];
  return [`POST ${path}`, ...headers, '', ...yamlLines(body)];
}

export async function visit(
  cluster: Cluster, sender: Sender, manifest: Manifest,
): Promise<Visit> {
  const { path, body } = manifest;
  const token = await tokenOf(cluster, sender);
  const headers = {
    'Content-Type': 'application/json',
    ...(token !== undefined && { Authorization: `Bearer ${token}` }),
  };
  const { passages, response } = await ask<Followed>(
    cluster, SERVER, { follow: { method: 'POST', path, headers, body } });
  const passed = passages.map(({ guard }) => guard);
  const user = passages.find((each) => each.user)?.user?.username;
  const { reason, message } = response.body as NonNullable<Visit['refusal']>;
  return {
    sent: sentLines(manifest, token), passed, code: response.code,
    lines: linesOf(body, passages),
    ...(user !== undefined && { user }),
    ...(!passed.includes('store') && { refusal: { reason, message } }),
  };
}

/** Sends every request that the widget offers. The cluster is recreated after
 *  each successful request, so that requests do not affect each other. */
export async function visitsOf(scenario: string): Promise<Visits> {
  let cluster = await lessonCluster(scenario);
  const visits: Visit[][] = [];
  for (const sender of SENDERS) {
    const own: Visit[] = [];
    for (const manifest of MANIFESTS) {
      const each = await visit(cluster, sender, manifest);
      own.push(each);
      if (each.refusal === undefined) cluster = await lessonCluster(scenario);
    }
    visits.push(own);
  }
  return visits;
}
