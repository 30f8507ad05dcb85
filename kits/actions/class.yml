# Save as .github/workflows/class.yml in the teacher's repository. Grades the
# repositories listed in learners.txt, in four parallel jobs. Learners must not
# have write access to this repository, because it holds the class key.
name: Class
on: workflow_dispatch
permissions:
  contents: read
jobs:
  judge:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - name: Install the grader
        run: |
          npm install --global --install-links --allow-git=all \
            --allow-remote=all "${CLUSTERWRIGHT:?says where the grader is}"
        env:
          CLUSTERWRIGHT: ${{ vars.CLUSTERWRIGHT }}
      # Exit code 1 means that a learner's work could not be fetched. The rest
      # are still graded, and then the Grade step fails and names the learner.
      - name: Collect
        run: clusterwright collect learners.txt class || [ $? -eq 1 ]
      # Exit code 1 means that a learner did not pass. That is not a job error.
      - name: Grade
        run: |
          clusterwright grade class --here --out results \
            --shard "$SHARD/4" || [ $? -eq 1 ]
        env:
          SHARD: ${{ matrix.shard }}
          CLUSTERWRIGHT_KEY: ${{ secrets.CLUSTERWRIGHT_KEY }}
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: part-${{ matrix.shard }}
          path: results
  merge:
    needs: judge
    if: always()
    runs-on: ubuntu-latest
    steps:
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - name: Install the grader
        run: |
          npm install --global --install-links --allow-git=all \
            --allow-remote=all "${CLUSTERWRIGHT:?says where the grader is}"
        env:
          CLUSTERWRIGHT: ${{ vars.CLUSTERWRIGHT }}
      - uses: actions/download-artifact@v8
        with:
          path: parts
      - name: Merge
        run: |
          code=0
          clusterwright merge parts --out results \
            --reporter list,json,junit,csv,markdown || code=$?
          cat results/report.md >> "$GITHUB_STEP_SUMMARY"
          [ $code -le 1 ]
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: class
          path: results
