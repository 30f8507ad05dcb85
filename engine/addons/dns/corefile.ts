// Parses a Corefile, the CoreDNS configuration, into the settings that the
// simulated DNS server supports.
// Upstream: cmd/kubeadm/app/phases/addons/dns/manifests.go, and the setup.go of
// each plugin. Unlike upstream, there is only one server block, and its zone is
// always the cluster domain. Plugins other than log, kubernetes, forward, cache
// and loadbalance are ignored.

import { withoutDot } from '../../machinery/dns/message.ts';
import type { AnswerOptions } from './answer.ts';
import type { CacheOptions } from './cache.ts';

/** The Corefile that kubeadm writes. Since 1.32, it disables caching for
 *  cluster names. */
export const COREFILE = `.:53 {
    errors
    health {
       lameduck 5s
    }
    ready
    kubernetes cluster.local in-addr.arpa ip6.arpa {
       pods insecure
       fallthrough in-addr.arpa ip6.arpa
       ttl 30
    }
    prometheus :9153
    forward . /etc/resolv.conf {
       max_concurrent 1000
    }
    cache 30 {
       disable success cluster.local
       disable denial cluster.local
    }
    loop
    reload
    loadbalance
}
`;

export interface Config {
  readonly logs: boolean;
  readonly forwards: boolean;
  readonly shuffles: boolean;
  /** The options of the `kubernetes` plugin, or undefined if it is not
   *  enabled. */
  readonly kubernetes: AnswerOptions | undefined;
  readonly cache: CacheOptions | undefined;
}

/** One line of a Corefile, such as `cache 30`. `block` has the lines between
 *  the braces that follow it. */
interface Directive {
  readonly words: readonly string[];
  readonly block: Directive[];
}

const TTL = 5;
const TTL_MAX = 3_600;

/** Parses a Corefile. Returns undefined if it has no complete server block. */
export function readCorefile(text: string): Config | undefined {
  const servers = directivesOf(text);
  const server = named(servers, '.:53') ?? named(servers, '.');
  if (server === undefined) return undefined;
  const plugin = (name: string): Directive | undefined =>
    named(server.block, name);
  const kubernetes = plugin('kubernetes')?.block;
  const cache = plugin('cache');
  return {
    logs: plugin('log') !== undefined,
    forwards: plugin('forward') !== undefined,
    shuffles: plugin('loadbalance') !== undefined,
    kubernetes: kubernetes && {
      ttl: secondsOf(named(kubernetes, 'ttl')) ?? TTL,
      hasPodNames:
        (named(kubernetes, 'pods')?.words[1] ?? 'disabled') !== 'disabled',
    },
    cache: cache && {
      ttlMax: secondsOf(cache) ?? TTL_MAX,
      noSuccess: disabled(cache, 'success'),
      noDenial: disabled(cache, 'denial'),
    },
  };
}

/** Parses the directives. Returns an empty list if the braces are
 *  unbalanced. */
function directivesOf(text: string): readonly Directive[] {
  const open: Directive[][] = [[]];
  for (const line of text.split('\n')) {
    const words = line.replace(/#.*/, '').trim().split(/\s+/);
    const block: Directive[] = [];
    if (words[0] === '}') open.pop();
    else open.at(-1)!.push({ words: words.filter((w) => w !== '{'), block });
    if (open.length === 0) return [];
    if (words.at(-1) === '{') open.push(block);
  }
  return open.length === 1 ? open[0]! : [];
}

function named(all: readonly Directive[], name: string): Directive | undefined {
  return all.find(({ words }) => words[0] === name);
}

function secondsOf(directive: Directive | undefined): number | undefined {
  const word = directive?.words[1] ?? '';
  return /^\d+$/.test(word) ? Math.min(Number(word), TTL_MAX) : undefined;
}

/** Returns the domains listed in `disable KIND`. '' matches all domains. */
function disabled({ block }: Directive, kind: string): readonly string[] {
  return block.flatMap(({ words: [first, second, ...domains] }) => {
    if (first !== 'disable' || second !== kind) return [];
    return domains.length > 0 ? domains.map(withoutDot) : [''];
  });
}
