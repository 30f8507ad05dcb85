// Creates the HTTP agent for an API server. Connections are kept alive between
// requests, including those through a proxy.

import { Agent as PlainAgent } from 'node:http';
import { Agent } from 'node:https';
import { createSecureContext, getCACertificates } from 'node:tls';
import type { SecureContext } from 'node:tls';
import { Unable } from '../unable.ts';
import type { ClusterInfo } from './kubeconfig-cluster.ts';
import type { KeyPair } from './credential.ts';

export type Peer = Pick<
  ClusterInfo, 'url' | 'proxy' | 'isChecked' | 'serverName' | 'authority'
>;

/** Returns an agent that presents this client certificate, if one is given. */
export async function connectionsTo(
  cluster: Peer,
  certificate: KeyPair | undefined,
): Promise<PlainAgent> {
  const { url, proxy, isChecked, serverName } = cluster;
  const options = {
    keepAlive: true,
    ...url.protocol === 'http:' ? {} : {
      secureContext: secureContext(cluster, certificate),
      rejectUnauthorized: isChecked,
      ...serverName === undefined ? {} : { servername: serverName },
    },
  };
  if (proxy?.protocol.startsWith('socks5') === true) {
    const { SocksProxyAgent } = await import('socks-proxy-agent');
    // As in Go, the proxy resolves the server's host name. `secureEndpoint`
    // must be set for the agent to reuse connections.
    return new SocksProxyAgent(proxy.href.replace(/^socks5:/, 'socks5h:'),
      { ...options, ...{ secureEndpoint: url.protocol === 'https:' } });
  }
  const name = url.protocol === 'http:' ? 'HTTP_PROXY' : 'HTTPS_PROXY';
  const proxyEnv = proxy === undefined ? {} : { [name]: proxy.href };
  return url.protocol === 'http:'
    ? new PlainAgent({ ...options, proxyEnv })
    : new Agent({ ...options, proxyEnv });
}

function secureContext(
  { authority, isChecked }: Peer,
  certificate: KeyPair | undefined,
): SecureContext {
  try {
    return createSecureContext({
      ...certificate,
      ...isChecked ? { ca: authority ?? trustedHere() } : {},
      // As in Go, a trusted intermediate CA is enough without its root.
      allowPartialTrustChain: true,
    });
  } catch (error) {
    throw new Unable('the kubeconfig\'s client certificate and its key cannot '
      + `be used: ${(error as Error).message}`);
  }
}

/** Returns the system's CAs plus Node's defaults. Go uses only the system's,
 *  but a container may have none. */
function trustedHere(): string[] {
  return [...new Set([
    ...getCACertificates('default'), ...getCACertificates('system'),
  ])];
}
