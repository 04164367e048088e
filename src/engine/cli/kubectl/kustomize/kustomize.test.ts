import { readdirSync, readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { describe, expect, it } from 'vitest';
import { printYaml } from '../../../../kube/printers/yaml-json.ts';
import { buildKustomization } from './build.ts';

const CASES = join(import.meta.dirname, 'testing/cases');
const BUILT = join(import.meta.dirname, 'testing/built');

const files = Object.fromEntries(
  readdirSync(CASES, { recursive: true, withFileTypes: true }).flatMap((entry) => {
    const path = join(entry.parentPath, entry.name);
    return entry.isFile() ? [[relative(CASES, path).replaceAll(sep, '/'), readFileSync(path, 'utf8')]] : [];
  }),
);

function build(folder: string, more: Readonly<Record<string, string>> = {}): string {
  const built = buildKustomization({ ...files, ...more }, folder);
  return 'error' in built ? built.error : built.objects.map((object) => printYaml(object)).join('---\n');
}

describe('a kustomization', () => {
  it.each(readdirSync(BUILT))('builds what kubectl v1.36.3 builds: %s', (name) => {
    expect(build(name.replace('.yaml', ''))).toBe(readFileSync(join(BUILT, name), 'utf8'));
  });

  it.each([
    ['a file that is not there', 'resources: [nope.yaml]', "accumulating resources from 'nope.yaml'"],
    ['nothing', '', 'kustomization.yaml is empty'],
    ['a slip of the finger', 'resorces: [a]', 'invalid Kustomization: json: unknown field "resorces"'],
    ['itself', 'resources: [.]', "candidate root 'mine' contains visited root 'mine'"],
    ['each other', 'resources: [../back]', "candidate root 'mine' contains visited root 'mine'"],
    ['an address', 'resources: ["https://example.com/x.yaml"]', 'the simulated kubectl has no network'],
    ['a field of its own', 'vars: []', 'the field vars of a kustomization is not simulated yet'],
    [
      'the same twice',
      'resources: [../base, ../base]',
      'already registered id: Deployment.v1.apps/web.[noNs]',
    ],
    [
      'a patch for nobody',
      'resources: [../base]\npatches:\n- patch: "{apiVersion: apps/v1, kind: Deployment, metadata: {name: nix}}"',
      'no resource matches strategic merge patch "Deployment.v1.apps/nix.[noNs]"',
    ],
  ])('says what is wrong: %s', (_, text, words) => {
    const back = { 'back/kustomization.yaml': 'resources: [../mine]' };
    expect(build('mine', { 'mine/kustomization.yaml': text, ...back })).toContain(words);
  });

  it('is looked for where the line says', () => {
    expect(build('testing')).toContain('lstat testing: no such file or directory');
    expect(build('prod', { 'prod/Kustomization': '' })).toContain('Found multiple kustomization files');
    expect(build('', { 'x/a.yaml': '' })).toContain("unable to find one of 'kustomization.yaml'");
  });
});
