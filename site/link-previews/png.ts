// Renders SVG to PNG with an on-disk cache, so that later builds skip unchanged
// images.
import { createHash } from 'node:crypto';
import {
  mkdirSync, readFileSync, renameSync, writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import sharp from 'sharp';

const KEPT = join('node_modules', '.cache', 'clusterwright', 'cards');
/** 64 colors are enough for flat, antialiased drawings and keep the files
 *  small. */
const PALETTE = { palette: true, colours: 64, effort: 1, dither: 0 } as const;

export async function pngOf(svg: string): Promise<Uint8Array<ArrayBuffer>> {
  const name = createHash('sha256')
    .update(`${sharp.versions.sharp} ${JSON.stringify(PALETTE)} ${svg}`)
    .digest('hex').slice(0, 32);
  const path = join(KEPT, `${name}.png`);
  try {
    return new Uint8Array(readFileSync(path));
  } catch {
    const png = await sharp(Buffer.from(svg)).png(PALETTE).toBuffer();
    keep(path, png);
    return new Uint8Array(png);
  }
}

function keep(path: string, png: Buffer): void {
  try {
    mkdirSync(KEPT, { recursive: true });
    // Renaming is atomic, so an interrupted build leaves no partial image.
    writeFileSync(`${path}.${process.pid}`, png);
    renameSync(`${path}.${process.pid}`, path);
  } catch {
    // Caching is optional. The next build renders the image again.
  }
}
