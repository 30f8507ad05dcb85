// Locations of the real course and the fixture course, for the browser tests.

export const COURSE_BUILD = 'dist';
export const FIXTURE_BUILD = 'node_modules/.cache/fixture-course';
export const FIXTURE_SOURCES = 'tests/browser/fixture/course';
