// Ingresses and a certificate for the tests of the Ingress controller.

import type { Ingress, IngressRule, IngressSpec }
  from '../../../../engine/machinery/api/ingress.ts';

/** Certificate with the common name common.example, and the alternative names
 *  foo.bar.com and *.Ferry.example. */
export const CERTIFICATE = `-----BEGIN CERTIFICATE-----
MIIBcjCCASSgAwIBAgIUbqyT0TkRfmTFb34rJfky53XdEEowBQYDK2VwMBkxFzAV
BgNVBAMMDmNvbW1vbi5leGFtcGxlMCAXDTI2MTIyNTE4NTYxMFoYDzIxMjYxMjAx
MTg1NjEwWjAZMRcwFQYDVQQDDA5jb21tb24uZXhhbXBsZTAqMAUGAytlcAMhABTI
z9EDhYaxn6HeIhGhr49qiBXs8lLVLd90dplMS+Iyo3wwejAdBgNVHQ4EFgQUxfKj
K/TjjjthWhwzT2nYxvCj/XwwHwYDVR0jBBgwFoAUxfKjK/TjjjthWhwzT2nYxvCj
/XwwDwYDVR0TAQH/BAUwAwEB/zAnBgNVHREEIDAeggtmb28uYmFyLmNvbYIPKi5G
ZXJyeS5leGFtcGxlMAUGAytlcANBAKAVE5RrwHI5TIhEg7KsNHIW8ewF9Hrjmks6
+AtTEAa9qG0i6i729UlvHbv7uXC/5Qt/9T0e842ZpB79HtKYNg4=
-----END CERTIFICATE-----
`;

/** An Ingress path written as 'TYPE PATH SERVICE [PORT]', such as 'Prefix /buy
 *  tickets http'. */
type PathText = string;

export function rule(host: string, ...paths: readonly PathText[]): IngressRule {
  return { ...host !== '' && { host }, http: { paths: paths.map((text) => {
    const [pathType = '', path = '', name = '', at = '80'] = text.split(' ');
    const port = /^\d+$/.test(at) ? { number: Number(at) } : { name: at };
    return { pathType, path, backend: { service: { name, port } } };
  }) } };
}

export function fallbackTo(name: string): IngressSpec {
  return { defaultBackend: { service: { name, port: { number: 80 } } } };
}

/** Builds an Ingress. `second` (0 to 9) sets its creationTimestamp. */
export function ingress(
  name: string,
  spec: IngressSpec,
  annotations: Readonly<Record<string, string>> = {},
  second = 0,
): Ingress {
  const creationTimestamp = `1970-01-01T00:00:0${second}Z`;
  return {
    apiVersion: 'networking.k8s.io/v1', kind: 'Ingress', spec, status: {},
    metadata: { name, namespace: 'default', annotations, creationTimestamp },
  } as Ingress;
}

export function nginx(name: string, value: string): Record<string, string> {
  return { [`nginx.ingress.kubernetes.io/${name}`]: value };
}
