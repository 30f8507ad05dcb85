// The client programs that ship in server images, such as redis-cli and psql.
// Probes and users run them to check that the server responds.
// Upstream: redis-cli, postgresql's and mysql's clients, mongosh, nginx. The
// simulated servers store no data, so only commands such as PING and SELECT 1
// work. Other commands fail with an explanation.

import type { Process } from '../../../kernel/process.ts';
import type { Millis } from '../../../machinery/api/meta.ts';
import type { Streams } from '../program.ts';
import { runOwnServer } from '../image-programs.ts';
import type { Command } from '../shell/commands.ts';
import type { Shell } from '../shell/shell.ts';
import { signalOf } from '../task.ts';
import { optionsOf, valueOf } from './getopt.ts';
import type { Options } from './getopt.ts';

const CONNECT_MS: Millis = 3_000;

/** A client's output and exit status. */
interface Said {
  readonly status: number;
  readonly out?: string;
  readonly error?: string;
}

interface Asked {
  /** The database host from the command line, or '' for the server in the same
   *  container. */
  readonly host: string;
  readonly port: number;
  readonly options: Options;
  /** The database password from the command line, if there is one. */
  readonly password: string | undefined;
  readonly shell: Shell;
}

interface Client {
  readonly port: number;
  /** The short options that take a value. */
  readonly withValue: string;
  /** The names of the options that set the server's host and port. */
  readonly names: readonly [host: readonly string[], port: readonly string[]];
  /** The prefix of an argument that holds the password, such as '-p' in
   *  '-psecret'. */
  readonly secret?: string;
  readonly answer: (asked: Asked) => Said;
  readonly refused: (asked: Asked) => Said;
}

function client(
  { port, withValue, names, secret, answer, refused }: Client,
): Command {
  return function* ask(shell, args, streams): Process<number> {
    const isSecret = (word: string): boolean =>
      secret !== undefined && word.startsWith(secret);
    const options = optionsOf(
      joined(args.filter((word) => !isSecret(word))), withValue,
    );
    const given = (among: readonly string[]): string | undefined =>
      among.map((name) => valueOf(options, name)).find(Boolean);
    const asked: Asked = {
      host: given(names[0]) ?? '', port: Number(given(names[1]) ?? port),
      password: args.find(isSecret)?.slice(secret!.length)
        ?? valueOf(options, 'password'),
      options, shell,
    };
    const { container } = shell;
    // A host that starts with '/' is the directory of the server's Unix socket.
    const isHere = asked.host === '' || asked.host.startsWith('/');
    const { outcome } = yield* container.host.reach(container, {
      host: isHere ? 'localhost' : asked.host, port: asked.port,
      timeoutMs: CONNECT_MS,
    });
    return say(streams, outcome === 'ok' ? answer(asked) : refused(asked));
  };
}

/** Long options that take the next argument as their value. */
const WITH_VALUE = new RegExp('^--(command|dbname|eval|execute|host|password'
  + '|port|user|username)$');

/** Joins long options with their values, so `--host db` becomes `--host=db`. */
function joined(args: readonly string[]): readonly string[] {
  const words: string[] = [];
  for (let i = 0; i < args.length; i += 1) {
    const isSplit = WITH_VALUE.test(args[i]!) && i + 1 < args.length;
    words.push(isSplit ? `${args[i]}=${args[i += 1]}` : args[i]!);
  }
  return words;
}

function say(streams: Streams, { status, out = '', error = '' }: Said): number {
  if (out !== '') streams.out(`${out}\n`);
  if (error !== '') streams.error(`${error}\n`);
  return status;
}

/** Builds the error for a command that the simulated client does not
 *  support. */
function unknown(name: string, knows: string, found: string): Said {
  return { status: 1, error: `this ${name} knows ${knows}, and not: ${found}` };
}

const HOSTS = ['h', 'host'];

const redis = client({
  port: 6379, withValue: 'hpaunsrit', names: [HOSTS, ['p']],
  answer({ options: { words } }) {
    const [command = '', text] = words;
    switch (command.toLowerCase()) {
      case 'ping': return { status: 0, out: text ?? 'PONG' };
      case 'echo': return { status: 0, out: text ?? '' };
      default: return unknown('redis-cli', 'ping and echo', words.join(' '));
    }
  },
  refused: ({ host, port }) => ({
    status: 1, error: `Could not connect to Redis at ${host || '127.0.0.1'}:${
      port}: Connection refused`,
  }),
});

const POSTGRES_SOCKET = '/var/run/postgresql';
const POSTGRES_NAMES = [HOSTS, ['p', 'port']] as const;

const pgIsReady = client({
  port: 5432, withValue: 'dhptU', names: POSTGRES_NAMES,
  answer: ({ options, host, port }) => ({
    status: 0, out: options.letters.has('q') ? ''
      : `${host || POSTGRES_SOCKET}:${port} - accepting connections`,
  }),
  refused: ({ host, port }) => ({
    status: 2, out: `${host || POSTGRES_SOCKET}:${port} - no response`,
  }),
});

/** Matches a query for a constant, such as `SELECT 1;`. */
const SELECT = /^\s*select\s+(\d+)\s*;?\s*$/i;

const psql = client({
  port: 5432, withValue: 'cdfhpUvF', names: POSTGRES_NAMES,
  answer({ options }) {
    const text = valueOf(options, 'c') ?? valueOf(options, 'command') ?? '';
    const [, value] = SELECT.exec(text) ?? [];
    if (/^\\q/.test(text)) return { status: 0 };
    if (value === undefined) return unknown('psql', '"SELECT 1"', text);
    const { letters } = options;
    const isBare = letters.has('t') || letters.has('tuples-only');
    const isPlain = letters.has('A') || letters.has('no-align');
    if (isBare) return { status: 0, out: isPlain ? value : ` ${value}\n` };
    return {
      status: 0, out: isPlain ? `?column?\n${value}\n(1 row)`
        : ` ?column? \n----------\n${value.padStart(9)}\n(1 row)\n`,
    };
  },
  refused: ({ host, port }) => ({
    status: 2, error: `psql: error: connection to server ${host === ''
      ? `on socket "${POSTGRES_SOCKET}/.s.PGSQL.${port}"`
      : `at "${host}", port ${port}`} failed: Connection refused\n`
      + '\tIs the server running on that host and accepting connections?',
  }),
});

const MYSQL = {
  port: 3306, withValue: 'hPueDS', names: [HOSTS, ['P', 'port']], secret: '-p',
} as const;

const mysqladmin = client({
  ...MYSQL,
  answer: ({ options: { words } }) => (words[0] === 'ping'
    ? { status: 0, out: 'mysqld is alive' }
    : unknown('mysqladmin', 'ping', words.join(' '))),
  refused: ({ host }) => ({
    status: 1, error: `mysqladmin: connect to server at '${
      host || 'localhost'}' failed`,
  }),
});

const mysql = client({
  ...MYSQL,
  answer({ options, host, password, shell: { variables, container } }) {
    const text = valueOf(options, 'e') ?? valueOf(options, 'execute') ?? '';
    const { env } = container.spec;
    const wanted = env['MYSQL_ROOT_PASSWORD'] ?? env['MARIADB_ROOT_PASSWORD']
      ?? '';
    const isHere = host === '' || /^(localhost|127\.|\/)/.test(host);
    const isRoot = [undefined, 'root'].includes(
      valueOf(options, 'u') ?? valueOf(options, 'user'));
    const given = password ?? variables.get('MYSQL_PWD') ?? '';
    if (isHere && isRoot && given !== wanted) {
      return {
        status: 1, error: 'ERROR 1045 (28000): Access denied for user '
          + `'root'@'localhost' (using password: ${given === '' ? 'NO'
            : 'YES'})`,
      };
    }
    const [, value] = SELECT.exec(text) ?? [];
    if (value === undefined) return unknown('mysql', '"SELECT 1"', text);
    const hasNoHeading = options.letters.has('N');
    return { status: 0, out: hasNoHeading ? value : `${value}\n${value}` };
  },
  refused: ({ host, port }) => ({
    status: 1, error: host === '' || host === 'localhost'
      ? "ERROR 2002 (HY000): Can't connect to local MySQL server through "
        + "socket '/var/run/mysqld/mysqld.sock' (2)"
      : `ERROR 2003 (HY000): Can't connect to MySQL server on '${host}:${
        port}' (111)`,
  }),
});

const mongosh = client({
  port: 27017, withValue: 'up', names: [['host'], ['port']],
  answer({ options }) {
    const text = valueOf(options, 'eval') ?? '';
    if (!/\bping\b|\bhello\b|isMaster/.test(text)) {
      return unknown('mongosh', "--eval \"db.adminCommand('ping')\"", text);
    }
    return { status: 0, out: /\.ok\b/.test(text) ? '1' : '{ ok: 1 }' };
  },
  refused: ({ host, port }) => ({
    status: 1, error: `MongoNetworkError: connect ECONNREFUSED ${
      host || '127.0.0.1'}:${port}`,
  }),
});

const NGINX_SIGNALS: Readonly<Record<string, string>> = {
  quit: 'QUIT', reload: 'HUP', stop: 'TERM',
};

/** The nginx command. `nginx -s quit` signals the running server. Without -s,
 *  -t or -v, it starts the server. */
const nginx: Command = ({ task, container }, args, streams) => {
  const options = optionsOf(args, 'sgcp');
  const signal = signalOf(NGINX_SIGNALS[valueOf(options, 's') ?? ''] ?? '');
  if (options.letters.has('v') || options.letters.has('V')) {
    // Take the version from the image tag, defaulting any missing parts.
    const [, line = '1.27', patch = '.0'] =
      /:(\d+\.\d+)(\.\d+)?[^/]*$/.exec(container.spec.image) ?? [];
    streams.error(`nginx version: nginx/${line}${patch}\n`);
    return 0;
  }
  if (options.letters.has('t')) {
    const file = 'nginx: the configuration file /etc/nginx/nginx.conf';
    streams.error(`${file} syntax is ok\n${
      file.replace('the ', '')} test is successful\n`);
    return 0;
  }
  if (signal === undefined) return runOwnServer(container, task);
  if (signal !== 'SIGHUP') container.first.signal(signal);
  return 0;
};

export const CLIENTS: Readonly<Record<string, Command>> = {
  'mariadb': mysql, 'mariadb-admin': mysqladmin, mongosh, mysql, mysqladmin,
  nginx, 'pg_isready': pgIsReady, psql, 'redis-cli': redis,
};
