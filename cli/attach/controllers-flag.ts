// Reads the --controllers flag of kube-controller-manager, to find out which
// controllers a cluster already runs and how to disable one of them.
// Upstream: IsControllerEnabled in controller-manager/app/helper.go, and
// names/controller_names.go in cmd/kube-controller-manager.

interface Name {
  /** The first minor version of Kubernetes 1.x that accepts this name. */
  readonly since: number;
  /** The controller's name in earlier versions. */
  readonly old?: string;
}

/** The controller names that --controllers accepts. */
const NAMES: Readonly<Record<string, Name>> = {
  'node-lifecycle-controller': { since: 28, old: 'nodelifecycle' },
  'deployment-controller': { since: 28, old: 'deployment' },
  // Before 1.29, this controller was part of nodelifecycle.
  'taint-eviction-controller': { since: 29 },
  'replicaset-controller': { since: 28, old: 'replicaset' },
};

/** Returns the name by which --controllers refers to the controller `slot` in
 *  this Kubernetes version. Returns undefined if that controller cannot be
 *  disabled separately. */
export function controllerName(
  slot: string,
  version: string | undefined,
): string | undefined {
  const minor = Number(/^v1\.(\d+)/.exec(version ?? '')?.[1] ?? Infinity);
  const name = NAMES[slot];
  return name === undefined || minor >= name.since ? slot : name.old;
}

/** Returns the entries of all --controllers flags, written as `--flag=value` or
 *  `--flag value`. Returns undefined if the flag is absent. */
export function controllersOf(
  args: readonly string[],
): string[] | undefined {
  const FLAG = '--controllers';
  const lists = args.flatMap((arg, i) => {
    if (arg.startsWith(`${FLAG}=`)) return [arg.slice(FLAG.length + 1)];
    return arg === FLAG ? [args[i + 1] ?? ''] : [];
  });
  return lists.length === 0 ? undefined : lists.join(',').split(',');
}

/** Whether these kube-controller-manager arguments enable the controller named
 *  by `slot`. If both `name` and `-name` are listed, the first one wins. */
export function runsController(
  args: readonly string[],
  slot: string,
): boolean {
  const names = [slot, NAMES[slot]?.old];
  const list = controllersOf(args) ?? ['*'];
  const choice = list.find((each) => names.includes(each.replace(/^-/, '')));
  return choice === undefined ? list.includes('*') : !choice.startsWith('-');
}

/** Returns the cluster's --controllers value with this controller disabled. */
export function controllersWithout(
  list: string | undefined,
  name: string,
  slot: string,
): string {
  const names = [slot, NAMES[slot]?.old];
  const others = (list ?? '*').split(',')
    .filter((each) => !names.includes(each.replace(/^-/, '')));
  return [...others, `-${name}`].join(',');
}
