// Only a reader who comes back has something to continue with.
import { lastPlace } from '../client/read-lessons.ts';

if (lastPlace() !== undefined) void import('./continue-link.ts');
