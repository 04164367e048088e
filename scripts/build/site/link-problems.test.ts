import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { linkProblemsIn } from './link-problems.ts';

function problemsOf(markup: string): readonly string[] {
  const dist = mkdtempSync(join(tmpdir(), 'site-'));
  onTestFinished(() => rmSync(dist, { recursive: true }));
  mkdirSync(join(dist, 'lessons'));
  writeFileSync(join(dist, 'index.html'), '');
  writeFileSync(join(dist, 'lessons/index.html'), '<h2 id="课程">');
  writeFileSync(join(dist, 'lessons/page.html'), markup);
  return linkProblemsIn({
    dist,
    siteUrl: 'https://example.org/orrery/',
    stepCounts: new Map([['canary', 10]]),
  });
}

test.each([
  '<a href="./#%E8%AF%BE%E7%A8%8B">',
  '<a href="../?lang=zh-CN#canary:10">',
  '<a href="../?mode=playground&amp;lang=en">',
  '<a href="../#intro">',
  '<a href="https://kubernetes.io/docs/">',
  '<link rel="canonical" href="https://example.org/orrery/lessons/">',
  '<script>const a = \'<a href="nowhere">\';</script>',
])('%s is fine', (markup) => expect(problemsOf(markup)).toEqual([]));

test.each([
  ['<a href="canary/">', 'no such file'],
  ['<a href="../lessons">', 'no such file'],
  ['<meta property="og:image" content="https://example.org/orrery/a.png"/>', 'no such file'],
  ['<style>@font-face{src:url(../a.woff2)}</style>', 'no such file'],
  ['<a href="./#workloads">', 'no such anchor'],
  ['<a href="/lessons/">', 'sub-path'],
  ['<a href="../../">', 'sub-path'],
  ['<a href="../#canary:11">', 'no such lesson step'],
  ['<a href="../#cannary:1">', 'no such lesson step'],
  ['<a href="../?mode=play">', 'no such place'],
  ['<script defer src="https://example.com/a.js"></script>', 'another host'],
  ['<link rel="stylesheet" href="//example.com/a.css">', 'another host'],
])('%s is reported', (markup, problem) =>
  expect(problemsOf(markup)).toEqual([expect.stringContaining(problem)]),
);
