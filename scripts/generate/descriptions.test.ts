import { describe, expect, it } from 'vitest';
import { readDeclaration, readDescriptions } from './descriptions.ts';

const SOURCE = `import { Model, TypeMeta } from "base";
/**
 * Thing is \\*the\\* thing.
 *
 * \tIndented: <name>*\\/*
 * @deprecated
 */
export interface IThing extends TypeMeta {
    "apiVersion": "v1";
    /**
     * Mode; one of two.
     */
    "mode"?: "A" | "B";
    /**
     * Modes of many.
     */
    "modes"?: Array<"A" | "">;
    /**
     * Modes by name.
     */
    "byName"?: {
        [key: string]: "A";
    };
    /**
     * Others.
     */
    "others": Array<Omit<IOther, "apiVersion">>;
}
/**
 * Thing again.
 */
export declare class Thing extends Model<IThing> {
    "mode"?: "A" | "B";
}
`;

describe('a declaration', () => {
  it('gives what it says about its type and fields, and the values that there are', () => {
    expect(readDeclaration(SOURCE)).toEqual({
      isKind: true,
      text: 'Thing is *the* thing.\n\n\tIndented: <name>*/*',
      fields: {
        mode: 'Mode; one of two.',
        modes: 'Modes of many.',
        byName: 'Modes by name.',
        others: 'Others.',
      },
      values: { mode: ['A', 'B'], modes: ['A', ''], byName: ['A'] },
    });
  });

  it('is refused where there is none', () => {
    expect(() => readDeclaration('const x = 1;')).toThrow('This declares no type: const x = 1;');
  });
});

it('finds what the installed package says about kinds and what they share', () => {
  const types = readDescriptions();
  expect(types['apps/v1.Deployment']?.text).toMatch(/^Deployment enables/);
  expect(types['core/v1.Pod']?.fields['apiVersion']).toMatch(/^APIVersion defines/);
  expect(types['meta/v1.ObjectMeta']?.fields['name']).toMatch(/^Name must be unique/);
  expect(types['core/v1.Container']?.values?.['imagePullPolicy']).toEqual([
    'Always',
    'IfNotPresent',
    'Never',
  ]);
});
