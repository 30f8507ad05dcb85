// Stands in pages and JSON files wherever the build's id belongs. The id comes
// from all built files, so it takes the mark's place when they are there.

export const BUILD_MARK = '@build@';

/** A JSON file that keeps its name from build to build, and so has to say
 *  which one it is of. */
export function jsonOfBuild(content: object): Response {
  return Response.json({ build: BUILD_MARK, ...content });
}
