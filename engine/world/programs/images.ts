// What is inside images: the program that starts when a container names
// none, and files. Upstream: the images' own configuration. Different: an
// image that nobody described runs for ever and answers on its ports.

import { imageName } from '../../machinery/api/image-name.ts';
import type { ImageBehaviour } from '../../machinery/formats/image-behavior.ts';
import { INGRESS_CONTROLLER, isIngressImage }
  from '../../machinery/contract/ingress-names.ts';
import { remembering } from '../../machinery/base/memo.ts';
import type { TaskSpec } from '../../node/container-runtime/shim.ts';
import type { ServedBy } from './container.ts';
import { responseFrom } from './network/coredns.ts';
import {
  mariadbProblem, mysqlProblem, postgresProblem,
} from './database-password-checks.ts';

export interface ImageContent {
  /** The command line when the container gives none. */
  readonly command: readonly string[];
  /** A command of its own kind: it runs until SIGTERM, and answers. */
  readonly service?: Service;
  /** By absolute path. */
  readonly files?: Readonly<Record<string, string>>;
  /** Whether no other commands are in it than busybox's and its own. */
  readonly isSmall?: boolean;
  /** Commands that only some images have: 'perl'. */
  readonly own?: readonly string[];
  /** True if it may have any further program. */
  readonly isUnknown?: boolean;
}

export interface Service extends ImageBehaviour {
  readonly ports: readonly number[];
  /** At SIGTERM. */
  readonly exitCode: number;
  /** Its first log line, written after the time once it listens. */
  readonly greeting?: string;
  /** The folder that it serves. */
  readonly home?: string;
  readonly servedBy?: ServedBy;
  /** Makes the text that it answers at every path. */
  readonly page?: (spec: TaskSpec) => string;
  /** Time for which it still answers after it was told to stop. */
  readonly lameDuckMs?: number;
  /** Last words of an entrypoint that lacks a variable, such as a database's
   *  password; undefined if the server may start. */
  readonly problem?: (
    env: TaskSpec['env'],
    date: string,
  ) => string | undefined;
}

const SHELL_IMAGE: ImageContent = {
  command: ['sh'],
  files: { '/www/index.html': 'ok\n' },
  isSmall: true,
};

function service(
  command: readonly string[],
  ports: readonly number[],
  greeting = '',
  { own = [], problem }: Pick<ImageContent, 'own'>
    & Pick<Service, 'problem'> = {},
): ImageContent {
  const given = problem === undefined ? {} : { problem };
  return { command, own, service: { ports, exitCode: 0, greeting, ...given } };
}

function webServer(
  command: readonly string[],
  home: string,
  page: string,
  greeting: string,
): ImageContent {
  return {
    command,
    service: { ports: [80], exitCode: 0, greeting, home },
    files: { [`${home}/index.html`]: page },
  };
}

const NGINX: ImageContent = {
  ...webServer(['nginx', '-g', 'daemon off;'], '/usr/share/nginx/html',
    '<!DOCTYPE html>\n<title>Welcome to nginx!</title>\n'
      + '<h1>Welcome to nginx!</h1>\n',
    '[notice] 1#1: start worker processes'),
  own: ['nginx'],
};

function hostnameOf({ hostname, pod }: TaskSpec): string {
  return hostname ?? pod.slice(pod.indexOf('/') + 1);
}

const INGRESS_NGINX: ImageContent = {
  command: ['/nginx-ingress-controller'],
  service: {
    ports: [80, 443, 10254], exitCode: 0,
    greeting: '"Starting NGINX Ingress controller"',
    servedBy: { slot: INGRESS_CONTROLLER, ports: [80, 443] },
  },
};

/** Google's sample, by whose page tutorials show which Pod has answered. */
const HELLO_APP: ImageContent = {
  command: ['/hello-app'], isUnknown: true,
  service: {
    ports: [], exitCode: 0,
    page: (spec) => 'Hello, world!\n'
      + `Version: ${spec.image.endsWith(':2.0') ? 2 : 1}.0.0\n`
      + `Hostname: ${hostnameOf(spec)}\n`,
  },
};

const COREDNS: ImageContent = {
  command: ['/coredns'],
  service: {
    ports: [53, 8080, 8181, 9153], exitCode: 0, lameDuckMs: 5_000,
    says: ['.:53', 'CoreDNS-1.13.1'],
    servedBy: { slot: 'dns', ports: [53], dataFrom: responseFrom },
  },
};

/** Image with BIND's nslookup, and with whatever else. */
const TOOLS: ImageContent = {
  ...service(['/app'], [], '', { own: ['nslookup'] }), isUnknown: true,
};

const IMAGES: Readonly<Record<string, ImageContent>> = {
  agnhost: TOOLS,
  alpine: SHELL_IMAGE,
  busybox: SHELL_IMAGE,
  busyboxplus: SHELL_IMAGE,
  caddy: service(['caddy', 'run'], [80, 443]),
  coredns: COREDNS,
  curl: { command: ['curl'], isSmall: true },
  debian: { command: ['bash'], isSmall: true, own: ['perl'] },
  dnsutils: TOOLS,
  'hello-app': HELLO_APP,
  httpd: webServer(['httpd-foreground'], '/usr/local/apache2/htdocs',
    '<html><body><h1>It works!</h1></body></html>\n',
    '[core:notice] [pid 1:tid 1] AH00094: Command line: '
      + "'httpd -D FOREGROUND'"),
  'jessie-dnsutils': TOOLS,
  mariadb: service(['mariadbd'], [3306],
    '0 [Note] mariadbd: ready for connections.', {
      own: ['mariadb', 'mariadb-admin', 'mysql', 'mysqladmin'],
      problem: mariadbProblem,
    }),
  memcached: service(['memcached'], [11211]),
  mongo: service(['mongod'], [27017], '', { own: ['mongosh'] }),
  mysql: service(['mysqld'], [3306],
    '0 [System] [MY-010931] [Server] mysqld: ready for connections.',
    { own: ['mysql', 'mysqladmin'], problem: mysqlProblem }),
  netshoot: TOOLS,
  'nginx': NGINX,
  // Kubernetes' own, for its tutorials.
  'nginx-slim': NGINX,
  perl: { command: ['perl', '-de0'], isSmall: true, own: ['perl'] },
  postgres: service(['postgres'], [5432],
    'UTC [1] LOG:  database system is ready to accept connections',
    { own: ['pg_isready', 'psql'], problem: postgresProblem }),
  redis: service(['redis-server'], [6379],
    '* Ready to accept connections tcp', { own: ['redis-cli'] }),
  // Kubernetes' own, for the tutorial on debugging Services.
  serve_hostname: {
    command: ['/serve_hostname'],
    service: {
      ports: [9376], exitCode: 0, page: (spec) => `${hostnameOf(spec)}\n`,
    },
  },
  ubuntu: { command: ['bash'], isSmall: true, own: ['perl'] },
};

/** Listens on whatever ports its container declares. */
const UNKNOWN: ImageContent = { ...service(['/app'], []), isUnknown: true };

/** Command, files and answers of an image. */
export function contentOf({ image, behaviour }: TaskSpec): ImageContent {
  if (behaviour === undefined) return imageContent(image);
  const { command, own = [] } = imageContent(image);
  const service = { ports: [], exitCode: 0, ...behaviour };
  return { command, own, service, isUnknown: true };
}

/** By an image's name as in a Pod: 'busybox:1.36', 'ghcr.io/me/app@sha…'. */
const imageContent = remembering(256, (image): ImageContent => {
  if (isIngressImage(image)) return INGRESS_NGINX;
  const name = imageName(image);
  return Object.hasOwn(IMAGES, name) ? IMAGES[name]! : UNKNOWN;
});
