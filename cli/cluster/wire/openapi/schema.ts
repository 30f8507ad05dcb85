// Types for the subset of OpenAPI v3 that this server generates.

export interface Schema {
  readonly $ref?: string;
  readonly type?: string;
  readonly format?: string;
  readonly description?: string;
  readonly nullable?: boolean;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly properties?: Schemas;
  readonly additionalProperties?: Schema | boolean;
  readonly allOf?: readonly Schema[];
  readonly [keyword: string]: unknown;
}
export type Schemas = Readonly<Record<string, Schema>>;

export interface Parameter {
  readonly name: string;
  readonly in: 'path' | 'query';
  readonly required?: true;
  readonly schema: { readonly type: string };
}

/** Schemas by media type. */
export type Content = Readonly<Record<string, { readonly schema: Schema }>>;

export interface Operation {
  readonly operationId: string;
  readonly parameters: readonly Parameter[];
  readonly requestBody?: { readonly content: Content };
  readonly responses: Readonly<Record<string, {
    readonly description: string;
    readonly content: Content;
  }>>;
  readonly [extension: `x-${string}`]: unknown;
}

/** Operations by path and method. */
export type Paths =
  Readonly<Record<string, Readonly<Record<string, Operation>>>>;

/** An OpenAPI v3 document, which describes one API group version. */
export interface Document {
  readonly openapi: string;
  readonly info: object;
  readonly paths: Paths;
  readonly components: { readonly schemas: Schemas };
}

export const KIND = 'x-kubernetes-group-version-kind';
export const COMPONENTS = '#/components/schemas/';

export function mapValues<T, U>(
  record: Readonly<Record<string, T>>,
  change: (value: T) => U,
): Record<string, U> {
  return Object.fromEntries(Object.entries(record)
    .map(([key, value]) => [key, change(value)]));
}
