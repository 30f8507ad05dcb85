// The environment variables that Classroom 50, a classroom grading tool, passes
// to a grader in its workflow.

export const WORKFLOW_ENVIRONMENT = {
  CLASSROOM: 'k8s', ASSIGNMENT: 'one', USERNAME: 'ada',
  SUBMISSION_TAG: 'submit/1', COMMIT_URL: 'https://example.org/c',
  RELEASE_URL: 'https://example.org/r', REVIEW_URL: 'https://example.org/v',
};
