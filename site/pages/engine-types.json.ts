// The engine's types for the editor's language service, and where the
// reference tells of them; fetched when the editor is used.
import type { APIRoute } from 'astro';
import { CONSOLE_TYPES } from '../../grader/sandbox/index.ts';
import { jsonOfBuild } from '../build/build-id-placeholder.ts';
import { engineTypes } from '../build/engine-declarations.ts';
import { editorPlaces } from '../reference/editor-links.ts';

export const GET: APIRoute = () => jsonOfBuild({
  files: {
    ...engineTypes(),
    '/console.d.ts': CONSOLE_TYPES,
    '/reference.json': JSON.stringify(editorPlaces()),
  },
});
