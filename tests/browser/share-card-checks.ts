// Checks the share cards (og:image) of built pages: each must exist and have an
// absolute URL.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

function contentOf(page: string, property: string): string | undefined {
  return new RegExp(`<meta (?:property|name)="${property}" content="([^"]*)"`)
    .exec(page)?.[1];
}

/** Reads the width and height from a PNG file's header. */
function sizeOf(png: Buffer): string {
  return `${png.readUInt32BE(16)} × ${png.readUInt32BE(20)}`;
}

function faultOf(
  folder: string, page: string, address: string | undefined,
): string | undefined {
  const image = contentOf(page, 'og:image');
  if (contentOf(page, 'og:title') === undefined) return 'has no og:title';
  if (address === undefined) {
    return image === undefined ? undefined : `names ${image}`;
  }
  if (!image?.startsWith(`${address}cards/`)) return `names ${image}`;
  const path = join(folder, image.slice(address.length));
  if (!existsSync(path)) return `names ${image}, which is not there`;
  const size = sizeOf(readFileSync(path));
  return size === '1200 × 630' ? undefined : `names a card of ${size}`;
}

/** Lists the share card problems of a built course. If the build had no public
 *  URL (`address`), no page may reference a card. */
export function cardFaults(
  folder: string, address: string | undefined,
): readonly string[] {
  const pages = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => /(^|[\\/])index\.html$/.test(path));
  return pages.flatMap((path) => {
    const page = readFileSync(join(folder, path), 'utf8');
    const fault = faultOf(folder, page, address);
    return fault === undefined ? [] : [`${path} ${fault}`];
  });
}
