// Where the browser tests find the two courses.

export const COURSE_BUILD = 'dist';
export const FIXTURE_BUILD = 'node_modules/.cache/fixture-course';
export const FIXTURE_SOURCES = 'tests/browser/fixture/course';
