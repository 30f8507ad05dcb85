// Tests the simulated perl, mainly with the Job from the Kubernetes
// documentation that prints pi.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { v1 } from '@clusterwright/engine';
import type { Job } from '../../../../engine/machinery/api/batchv1.ts';
import { Shell } from '../../kubectl/run.ts';

const JOB = `
apiVersion: batch/v1
kind: Job
metadata: {name: pi}
spec:
  template:
    spec:
      containers:
      - name: pi
        image: perl:5.34.0
        command: ["perl", "-Mbignum=bpi", "-wle", "print bpi(2000)"]
      restartPolicy: Never
  backoffLimit: 4
`;

test('the tutorial\'s Job takes ten seconds and prints 2000 digits', () => {
  const shell = new Shell();
  shell.run('apply -f -', JOB);
  const succeeded = (): number | undefined => shell.cluster
    .object<Job>('jobs.batch', 'default/pi')!.status.succeeded;
  shell.cluster.run('10s');
  assert.equal(succeeded(), undefined);
  shell.cluster.run('10s');
  assert.equal(succeeded(), 1);
  const text = shell.say('logs job/pi');
  assert.equal(text.length, 2001);
  assert.match(text, /^3\.14159265358979323846264338327950288/);
  assert.match(text, /8658326459958133904780275901$/);
});

/** Runs a Pod once, and returns its log and exit code. */
function ran(image: string, command: string): readonly [string, number] {
  const shell = new Shell();
  shell.run(`run a --image=${image} --restart=Never -- ${command}`);
  shell.cluster.run('10s');
  const pod = shell.cluster.object<v1.Pod>('pods', 'default/a')!;
  const { terminated } = pod.status.containerStatuses![0]!.state;
  return [shell.say('logs a'), terminated!.exitCode];
}

test('perl prints texts and numbers, rounds, and exits as it is told', () => {
  assert.deepEqual(ran('perl', `perl -e 'print "a;b\\n", 7; exit 3'`),
    ['a;b\n7', 3]);
  const digits = 'perl -Mbignum=bpi -le';
  assert.equal(ran('perl', `${digits} 'print bpi(5)'`)[0], '3.1416');
  assert.equal(ran('perl', `${digits} 'print bpi(1)'`)[0], '3');
  assert.deepEqual(ran('perl', 'perl -v'), ['', 0]);
});

test('what perl does not know here ends it, with a sentence', () => {
  const [text, code] = ran('perl', `perl -wle 'print map { 1 } @ARGV'`);
  assert.deepEqual([text, code], ['this perl knows print, sleep, exit and bpi, '
    + 'and not: print map { 1 } @ARGV', 255]);
  assert.deepEqual(ran('perl', `perl -e 'print bpi(9)'`),
    ['Undefined subroutine &main::bpi called at -e line 1.', 255]);
  assert.deepEqual(ran('perl', `perl -Mbignum=bpi -e 'print bpi(99999)'`),
    ['this perl knows at most 10000 digits of pi', 255]);
});

test('perl is in some images only, for their shells too', () => {
  assert.deepEqual(ran('debian', `sh -c 'which perl'`), ['/bin/perl', 0]);
  assert.equal(ran('busybox', `sh -c 'which perl'`)[1], 1);
  assert.equal(ran('busybox', 'perl -v')[1], 128);
});
