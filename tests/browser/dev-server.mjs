// Serves the project in the current folder as `npm run dev` does, on a free
// loopback port. Astro prints the address, and any errors.
import { dev } from 'astro';

process.env.ASTRO_DISABLE_UPDATE_CHECK = 'true';
await dev({ server: { host: '127.0.0.1', port: 0 } });
