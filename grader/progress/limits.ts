// Size limits for a learner's saved and shared data. Each is checked on both
// writing and reading.

/** The maximum length of a learner's source file, in UTF-16 code units. */
export const TEXT_MAX = 1_000_000;

/** The maximum size of an exported progress file. Forty exercises with their
 *  full history take about 10 MB. */
export const FILE_BYTES_MAX = 50_000_000;

/** The maximum size of the code in a share link. Typical files are 2 to 10
 *  kB. */
export const LINK_BYTES_MAX = 200_000;
