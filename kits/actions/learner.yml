# Save as .github/workflows/grade.yml in a learner's repository. Grades each
# push and shows failures as annotations on the learner's code.
name: Grade
on: [push, pull_request]
permissions:
  contents: read
jobs:
  grade:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      # Install before the checkout, so the learner's files cannot affect it.
      - name: Install the grader
        run: |
          npm install --global --install-links --allow-git=all \
            --allow-remote=all "${CLUSTERWRIGHT:?says where the grader is}"
        env:
          CLUSTERWRIGHT: ${{ vars.CLUSTERWRIGHT }}
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Grade
        run: clusterwright grade . --here --reporter list,github
