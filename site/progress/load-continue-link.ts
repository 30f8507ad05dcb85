// Loads the "Continue" link's script, but only for returning readers.
import { lastPlace } from '../client/read-lessons.ts';

if (lastPlace() !== undefined) void import('./continue-link.ts');
