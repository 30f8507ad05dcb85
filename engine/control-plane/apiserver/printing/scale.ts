// Table output for the Scale subresource.
// Upstream: pkg/printers/internalversion printScale. The columns match
// upstream's.

import type { ApiObject } from '../../../machinery/api/meta.ts';
import { age, columns } from './column.ts';
import type { Printer } from './column.ts';

interface Scale extends ApiObject {
  readonly spec: { readonly replicas?: number };
  readonly status: { readonly replicas: number };
}

export const scalePrinter: Printer = {
  columns: columns('Name', 'Desired:integer', 'Available:integer', 'Age'),
  cells(object, now) {
    const { metadata, spec, status } = object as Scale;
    return [metadata.name, spec.replicas ?? 0, status.replicas,
      age(metadata.creationTimestamp, now)];
  },
};
