// Parses and validates a KubeSchedulerConfiguration.
// Upstream: cmd/kube-scheduler/app/options/configfile.go. The messages match
// upstream's. As in Kubernetes 1.36, v1 is the only supported API version.
// Unlike upstream, scheduler extenders are rejected.

import { checkConfiguration } from './validate.ts';
import { decoded, sameLetters } from './decode.ts';
import { ARGS, CONFIGURATION } from './schema.ts';
import type {
  Args, PluginConfig, SchedulerConfiguration,
} from './configuration.ts';

/** Parses YAML or JSON text into its documents. */
export type ReadDocuments = (text: string) => {
  readonly values: readonly unknown[];
  /** Keys that appear more than once in a map. */
  readonly repeated?: readonly string[];
  readonly problem?: string;
};

const VERSION = 'kubescheduler.config.k8s.io/v1';
const KIND = 'KubeSchedulerConfiguration';
const TYPE_LINES = `apiVersion: ${VERSION} and kind: ${KIND}`;
const EXCERPT_LENGTH = 60;

/** Parses and validates a configuration. Throws a readable Error if it is
 *  invalid. */
export function readConfiguration(
  text: string,
  documentsIn: ReadDocuments,
): SchedulerConfiguration {
  const { values, repeated: [repeated] = [], problem } = documentsIn(text);
  const [value] = values;
  if (problem !== undefined || typeof value === 'string') {
    throw new Error(titleAbove(text) ?? problem
      ?? `expected ${TYPE_LINES}, found text`);
  }
  if (values.length !== 1) {
    throw new Error(`expected one ${KIND}, found ${
      values.length === 0 ? 'an empty text' : `${values.length} documents`}`);
  }
  if (repeated !== undefined) {
    throw new Error(`strict decoding error: key "${repeated}" already set in `
      + 'map');
  }
  checkType(value);
  const configuration =
    decoded(value, CONFIGURATION) as SchedulerConfiguration;
  const whole = {
    ...configuration,
    profiles: configuration.profiles?.map((profile, i) => ({
      ...profile,
      pluginConfig: profile.pluginConfig?.map((each, j) =>
        withArgs(each, `.profiles[${i}].pluginConfig[${j}]`)),
    })),
  } as SchedulerConfiguration;
  checkConfiguration(whole);
  return whole;
}

/** Returns an error message if the text has a line of prose, such as a title,
 *  above the manifest. YAML would read the title and the manifest as one
 *  string. */
function titleAbove(text: string): string | undefined {
  const [first = ''] = text.replace(/^\ufeff/, '').trim().split(/\r\n?|\n/);
  if (!text.includes(KIND) || /^([\w"']+\s*:|[{#%-])/.test(first)) {
    return undefined;
  }
  return `expected ${TYPE_LINES}, found ${
    JSON.stringify(first.slice(0, EXCERPT_LENGTH))} above them: `
    + 'remove it, or begin it with #';
}

function checkType(value: unknown): void {
  const { apiVersion, kind } = value as Readonly<Record<string, unknown>>;
  if (kind === undefined || apiVersion === undefined) {
    const missing = kind === undefined ? 'kind' : 'apiVersion';
    const near = sameLetters(missing, Object.keys(value as object));
    throw new Error(`Object '${missing}' is missing: expected ${TYPE_LINES}${
      near === undefined ? '' : `, found "${near}"`}`);
  }
  if (kind === KIND && apiVersion === VERSION) return;
  throw new Error(`no kind "${kind as string}" is registered for version "${
    apiVersion as string}": expected ${TYPE_LINES}`);
}

/** Decodes the arguments of a built-in plugin. Custom plugins decode their
 *  own. */
function withArgs({ name, args }: PluginConfig, at: string): PluginConfig {
  const fields = Object.hasOwn(ARGS, name) ? ARGS[name] : undefined;
  if (args === undefined) return { name };
  if (fields === undefined) return { name, args };
  const { kind = `${name}Args`, apiVersion = VERSION } = args;
  if (kind !== `${name}Args` || apiVersion !== VERSION) {
    throw new Error(`decoding ${at}: args for plugin ${name} were not of type ${
      name}Args.kubescheduler.config.k8s.io, got ${kind as string} of ${
      apiVersion as string}`);
  }
  try {
    return { name, args: decoded(args, fields) as Args };
  } catch (error) {
    throw new Error(`decoding ${at}: decoding args for plugin ${name}: ${
      (error as Error).message}`, { cause: error });
  }
}
