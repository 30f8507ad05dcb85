// A kubeconfig's cluster: where its server is, and by what it is known.
// Upstream: client-go/tools/clientcmd/client_config.go and rest/url_utils.go.

import { X509Certificate } from 'node:crypto';
import { fieldsOf } from '../../../engine/entry/client.ts';
import { Unable } from '../unable.ts';
import { isOn, textIn } from './entries.ts';
import type { Entry } from './entries.ts';
import { materialIn } from './material.ts';
import { isLoopback, proxyFor } from './proxy-choice.ts';

export interface ClusterInfo {
  readonly url: URL;
  /** What the server's certificate has to be for; by default its address. */
  readonly serverName: string | undefined;
  /** False: any certificate will do. */
  readonly isChecked: boolean;
  /** As PEM. Undefined: those that this machine trusts. */
  readonly authority: string | undefined;
  readonly proxy: URL | undefined;
  /** What a login plugin is told, if the kubeconfig wants that. */
  readonly forPlugin: object;
}

/** Unable: the entry leads to no server that may be talked to. */
export function clusterInfo(
  entry: Entry,
  env: NodeJS.ProcessEnv,
): ClusterInfo {
  const url = serverOf(entry);
  const isChecked = !isOn(entry.fields['insecure-skip-tls-verify']);
  const serverName = textIn(entry, 'tls-server-name');
  const authority = isChecked
    ? authorityIn(entry, 'certificate-authority') : undefined;
  const proxyUrl = textIn(entry, 'proxy-url');
  return {
    url, isChecked, serverName, authority,
    proxy: proxyFor(url, proxyUrl, env),
    forPlugin: {
      'server': textIn(entry, 'server'),
      'tls-server-name': serverName,
      ...isChecked ? {} : { 'insecure-skip-tls-verify': true },
      ...authority === undefined ? {} : {
        'certificate-authority-data': Buffer.from(authority).toString('base64'),
      },
      'proxy-url': proxyUrl,
      'config': pluginConfigOf(entry),
    },
  };
}

function serverOf(entry: Entry): URL {
  const server = textIn(entry, 'server');
  if (server !== undefined) return safeUrl(server);
  throw new Unable('the kubeconfig has no address of a server for its cluster '
    + `"${entry.name}"`);
}

/** An address without a scheme is of HTTP, which serves this machine alone: on
 *  any other way everybody could read and change what is sent. */
export function safeUrl(address: string): URL {
  const full = /^[a-z][a-z\d+.-]*:\/\//i.test(address)
    ? address : `http://${address}`;
  if (!URL.canParse(full)) {
    throw new Unable(`the kubeconfig's ${address} is no address of a server`);
  }
  const url = new URL(full);
  if (url.protocol === 'https:') return url;
  if (url.protocol === 'http:' && isLoopback(url.hostname)) return url;
  throw new Unable(`${address} is not https: attach would send your requests `
    + 'for everybody to read and to change');
}

/** Undefined: the entry names none. Unable: it names what is none. */
export function authorityIn(entry: Entry, field: string): string | undefined {
  const authority = materialIn(entry, field)?.read();
  if (authority === undefined) return undefined;
  try {
    new X509Certificate(authority);
    return authority;
  } catch {
    throw new Unable(`the kubeconfig's ${field} for "${entry.name}" is no `
      + 'certificate');
  }
}

const FOR_PLUGINS = 'client.authentication.k8s.io/exec';

function pluginConfigOf({ fields }: Entry): unknown {
  const { extensions } = fields;
  const own = (Array.isArray(extensions) ? extensions : [])
    .find((each) => fieldsOf(each)['name'] === FOR_PLUGINS);
  return fieldsOf(own)['extension'];
}
