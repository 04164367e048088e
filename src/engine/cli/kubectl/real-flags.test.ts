/** Compares the grammar with the flags of the real kubectl, which `npm run kubectl-recordings` has recorded. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { COMMANDS, flagOf, GLOBAL_FLAGS } from '../../../kube/cli/kubectl-grammar.ts';
import { parseCommand, positionalArgs } from './command-line.ts';
import { hasNoEffect, realFlagsOf, UNSUPPORTED_COMMANDS } from './kubectl-unsupported.ts';
import REAL_FLAGS from './real-flags.json' with { type: 'json' };

/** The real kubectl lacks these, but saved work may use them. */
const RELEASED_EXTRAS = ['wait --kustomize', 'set selector --kustomize', 'debug --pod-running-timeout'];
const FOLDER = import.meta.dirname;
const REGISTRY = readFileSync(join(FOLDER, 'commands/commands.ts'), 'utf8');

/** A file of this package with those that it imports, by path. */
function sourcesOf(path: string, found = new Map<string, string>()): Map<string, string> {
  if (found.has(path) || !path.startsWith(FOLDER) || /(?:unsupported|\.json|types)/.test(path)) return found;
  const text = readFileSync(path, 'utf8');
  found.set(path, text);
  for (const [, other = ''] of text.matchAll(/from '(\.[^']+)'/g))
    sourcesOf(join(dirname(path), other), found);
  return found;
}

function sourceOf(command: string): string {
  const [, name = 'createObject'] = new RegExp(`\\['${command}', (\\w+)\\]`).exec(REGISTRY) ?? [];
  const [, file = ''] =
    new RegExp(`import \\{[^}]*\\b${name}\\b[^}]*\\} from '([^']+)'`).exec(REGISTRY) ?? [];
  const sources = sourcesOf(join(FOLDER, 'commands', file), sourcesOf(join(FOLDER, 'change-cause.ts')));
  return [...sources.values()].join('\n');
}

it('every real command is simulated, is a group of commands, or says that it is not simulated', () => {
  const isKnown = (name: string) =>
    COMMANDS.some((command) => `${command.name} `.startsWith(`${name} `)) ||
    Object.keys(UNSUPPORTED_COMMANDS).some((other) => `${name} `.startsWith(`${other} `));
  expect(Object.keys(REAL_FLAGS).filter((name) => name !== '' && !isKnown(name))).toEqual([]);
});

it('global flags may come before the command', () => {
  for (const { name, needsValue } of realFlagsOf(''))
    expect(positionalArgs([`--${name}`, ...(needsValue ? ['value'] : []), 'get'])).toEqual(['get']);
});

describe.each(COMMANDS)('kubectl $name', (command) => {
  const real = [...realFlagsOf(command.name), ...realFlagsOf('')];

  it('parses each real flag in the same way, or says that it is not simulated', () => {
    for (const { name, short, needsValue } of real) {
      const spec = flagOf(command, name, false);
      const own = real.find((flag) => flag.name === name);
      if (spec !== undefined)
        expect([name, spec.short, spec.value === 'required']).toEqual([name, own?.short, needsValue]);
      else
        for (const word of [`--${name}`, ...(short === undefined ? [] : [`-${short}`])])
          expect(parseCommand([...command.name.split(' '), word])).toContain('is not simulated');
    }
  });

  it('has no flag that the real one lacks', () => {
    const names = [...command.flags, ...GLOBAL_FLAGS].map(({ name }) => name);
    const extras = names.filter((name) => name !== 'help' && !real.some((flag) => flag.name === name));
    expect(extras.map((name) => `${command.name} --${name}`)).toEqual(
      RELEASED_EXTRAS.filter((extra) => extra.startsWith(`${command.name} --`)),
    );
  });

  it('has code for each flag that it accepts without a notice', () => {
    const source = sourceOf(command.name);
    const isRead = (name: string) => {
      const [, prefix, last] = /^(.*-)(\w+)$/.exec(name) ?? [];
      return (
        source.includes(`'${name}'`) || (source.includes(`\`${prefix}\${`) && source.includes(`${last}`))
      );
    };
    const names = command.flags.map(({ name }) => name);
    expect(names.filter((name) => !isRead(name) && !hasNoEffect(command.name, name))).toEqual([]);
  });
});
