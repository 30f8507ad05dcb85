// Formats requests and responses recorded on a real API server as table rows.
// recordings/README.md describes the input file.

interface RecordedObject {
  readonly metadata?: { readonly name?: string; resourceVersion?: string };
  readonly data?: Readonly<Record<string, string>>;
  /** This and the next two fields are set if the object is a Status. */
  readonly code?: number;
  readonly reason?: string;
  readonly message?: string;
}

interface RecordedEvent {
  readonly event: { readonly type: string; readonly object: RecordedObject };
}

interface Exchange {
  readonly n: number;
  readonly request: {
    readonly method: string;
    readonly path: string;
    readonly body: RecordedObject | null;
  };
  readonly response: {
    readonly code: number;
    readonly body: RecordedObject | RecordedEvent[];
  };
}

export interface RecordedCall {
  /** A short form of the request, such as 'PUT configmaps/one' or 'watch
   *  pods'. */
  readonly request: string;
  readonly carries: string;
  /** The response as one line, or as one line per event for a watch. */
  readonly answers: readonly string[];
}

function objectText(object: RecordedObject): string {
  const { metadata, data = {}, reason, message } = object;
  if (reason !== undefined) return `${reason}: ${message}`;
  const version = metadata?.resourceVersion;
  return [
    ...Object.entries(data).map((pair) => pair.join('=')),
    version ? `version ${version}` : 'no version',
  ].join(', ');
}

function callOf({ request, response }: Exchange): RecordedCall {
  const [path = '', query] = request.path.split('?');
  const what = path.replace(/^\/api\/v1\/(namespaces\/[^/]+\/)?/, '');
  if (!Array.isArray(response.body)) {
    return {
      request: `${request.method} ${what}`,
      carries: request.body === null ? '' : objectText(request.body),
      answers: [`${response.code} ${objectText(response.body)}`],
    };
  }
  const from = new URLSearchParams(query).get('resourceVersion');
  return {
    request: `watch ${what}`,
    carries: from === null ? 'no version' : `after version ${from}`,
    answers: response.body.map(({ event: { type, object } }) => (
      `${type} ${object.code ?? `${object.metadata?.name}:`} ${
        objectText(object)}`)),
  };
}

/** Returns the recorded exchanges with the given numbers, along with the
 *  server's Kubernetes version. */
export function recordedCalls(text: string, numbers: readonly number[]): {
  readonly kubernetes: string;
  readonly calls: readonly RecordedCall[];
} {
  const all = text.trim().split('\n')
    .map((line) => JSON.parse(line) as Exchange);
  const { gitVersion } = all.find(({ request }) => request.path === '/version')!
    .response.body as { readonly gitVersion: string };
  const calls = numbers.map((number) => {
    const exchange = all.find(({ n }) => n === number);
    if (exchange === undefined) throw new Error(`no exchange has n=${number}`);
    return callOf(exchange);
  });
  return { kubernetes: gitVersion.replace(/^v/, ''), calls };
}
