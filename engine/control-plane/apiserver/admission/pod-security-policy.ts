// Parses a namespace's Pod Security labels: the level for each mode, and the
// Kubernetes version whose rules apply.
// Upstream: k8s.io/pod-security-admission/api/helpers.go. The rules and
// messages match upstream's.

import type { Place } from '../validation/place.ts';

/** The Pod Security levels, from least to most restrictive. */
const LEVELS = ['privileged', 'baseline', 'restricted'] as const;
export type Level = (typeof LEVELS)[number];

export interface LevelVersion {
  readonly level: Level;
  /** The policy version, such as 'latest' or 'v1.25'. */
  readonly version: string;
}
export interface Policy {
  readonly enforce: LevelVersion;
  readonly warn: LevelVersion;
}
type Labels = Readonly<Record<string, string>>;

const PREFIX = 'pod-security.kubernetes.io/';
const LATEST = 'latest';
const NOTHING: LevelVersion = { level: 'privileged', version: LATEST };
const VERSION = /^v1\.(\d|[1-9]\d*)$/;
const MODES = ['enforce', 'audit', 'warn'] as const;

/** Parses a namespace's labels. Returns undefined if they set no Pod Security
 *  mode. */
export function policyOf(labels: Labels | undefined): Policy | undefined {
  if (labels === undefined) return undefined;
  if (!MODES.some((mode) => labels[PREFIX + mode] !== undefined)) {
    return undefined;
  }
  const enforce = demandOf(labels, 'enforce', 'restricted');
  const warn = demandOf(labels, 'warn', 'privileged');
  const isSaid = labels[`${PREFIX}warn`] !== undefined
    || !isLevel(labels[`${PREFIX}enforce`]);
  if (isSaid || enforce.level === 'privileged') return { enforce, warn };
  // Without a `warn` label, warn at the enforced level, so that users are told
  // when a Pod template violates that level.
  const { version } = labels[`${PREFIX}warn-version`] === undefined
    ? enforce : warn;
  return { enforce, warn: { level: enforce.level, version } };
}

/** Reads the level and version of one mode. `otherwise` is the level to use if
 *  the label's value is invalid. */
function demandOf(
  labels: Labels,
  mode: string,
  otherwise: Level,
): LevelVersion {
  const level = labels[PREFIX + mode];
  const version = labels[`${PREFIX}${mode}-version`] ?? LATEST;
  return {
    level: level === undefined ? NOTHING.level
      : isLevel(level) ? level : otherwise,
    version: VERSION.test(version) ? version : LATEST,
  };
}

function isLevel(text: string | undefined): text is Level {
  return (LEVELS as readonly (string | undefined)[]).includes(text);
}

export function isStricter(a: LevelVersion, b: LevelVersion): boolean {
  return LEVELS.indexOf(a.level) > LEVELS.indexOf(b.level);
}

/** Formats a level and version, such as 'restricted:latest'. */
export function demandText({ level, version }: LevelVersion): string {
  return `${level}:${version}`;
}

/** Returns the minor version whose rules apply, or Infinity for 'latest'. */
export function minorOf({ version }: LevelVersion): number {
  return version === LATEST ? Infinity : Number(version.slice('v1.'.length));
}

/** Reports invalid Pod Security labels. `root` is the field path of the
 *  Namespace object. */
export function checkPolicy(labels: Labels | undefined, root: Place): void {
  const at = root.at('metadata').at('labels');
  for (const mode of MODES) {
    const level = labels?.[PREFIX + mode];
    if (level !== undefined && !isLevel(level)) {
      at.item(PREFIX + mode).invalid(level, `must be one of ${
        LEVELS.join(', ')}`);
    }
    const key = `${PREFIX}${mode}-version`;
    const version = labels?.[key];
    if (version === undefined || version === LATEST) continue;
    if (VERSION.test(version)) continue;
    at.item(key).invalid(version, 'must be "latest" or "v1.x"');
  }
}
