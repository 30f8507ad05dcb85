// Tests how COURSE_URL and COURSE_BASE determine the site's URL.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { courseAddress } from '../../../site/build/course-url.ts';

test('the whole address says where the course lies on its site', () => {
  assert.deepEqual(
    courseAddress({ COURSE_URL: 'https://example.org/learn/k8s' }),
    { site: 'https://example.org', base: '/learn/k8s/' });
  assert.deepEqual(courseAddress({ COURSE_URL: 'http://localhost:4321' }),
    { site: 'http://localhost:4321', base: '/' });
});

test('a path alone is enough, and so is nothing', () => {
  assert.deepEqual(courseAddress({ COURSE_BASE: '/a/' }), { base: '/a/' });
  assert.deepEqual(courseAddress({}), { base: '/' });
  assert.deepEqual(courseAddress({ COURSE_URL: '' }), { base: '/' });
});

test('an address that is none is refused, and one beside another path', () => {
  for (const address of ['example.org/k8s', 'ftp://example.org/', 'https://']) {
    assert.throws(() => courseAddress({ COURSE_URL: address }),
      /has to be the course's whole address, as in/);
  }
  assert.throws(() => courseAddress({
    COURSE_URL: 'https://example.org/a/', COURSE_BASE: '/b/',
  }), /leave COURSE_BASE out/);
  assert.equal(courseAddress({
    COURSE_URL: 'https://example.org/a/', COURSE_BASE: '/a',
  }).base, '/a/');
});
