// A placeholder for the build ID in pages and JSON files. The ID is a hash of
// all built files, so it is substituted at the end of the build.

export const BUILD_MARK = '@build@';

/** Returns a JSON response that includes the build ID. Use it for files whose
 *  names stay the same across builds, so that clients can tell when a file is
 *  from another build. */
export function jsonOfBuild(content: object): Response {
  return Response.json({ build: BUILD_MARK, ...content });
}
