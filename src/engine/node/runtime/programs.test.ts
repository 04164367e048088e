import { expect, test } from 'vitest';
import { type Catalogue, type CatalogueProgram, idleLoad, MB } from '../../os/catalogue.ts';
import { fixedResponse, listen, stdout } from '../../os/program-steps.ts';
import { startProgram } from './testing/start-program.ts';

const OPERATOR = 'quay.io/prometheus-operator/prometheus-operator';
const PROGRAMS: readonly CatalogueProgram[] = [
  {
    binary: 'operator',
    onlyIn: '/prometheus-operator',
    idle: idleLoad(2, 35),
    start: () => ({ steps: [listen(8080)] }),
    part: { kind: 'prometheus-operator' },
  },
  {
    binary: 'greeter',
    idle: idleLoad(1, 4),
    start: (_, env) => ({ steps: [...stdout(`hello ${env.get('NAME')}`), listen(80, fixedResponse('hi'))] }),
  },
];
const CATALOGUE: Catalogue = {
  images: new Map([
    [
      OPERATOR,
      {
        repository: OPERATOR,
        compressedInBytes: MB,
        newest: [1, 0],
        tags: [],
        entrypoint: ['/bin/operator'],
        cmd: [],
        shell: 'none',
      },
    ],
  ]),
  programs: new Map(PROGRAMS.map((program) => [program.binary, program])),
};

const started = (image: string) =>
  startProgram(image, { command: ['/bin/operator'] }, undefined, CATALOGUE).program;

test('an operator is the one of Prometheus only in its own image', () => {
  expect(started(OPERATOR)).toMatchObject({
    whole: { kind: 'prometheus-operator' },
  });
  expect(started('acme/operator')).not.toHaveProperty('whole');
});

test('a catalogue program without a part runs its steps and exits cleanly on SIGTERM', () => {
  const { program } = startProgram(
    'acme/greeter',
    { command: ['/greeter'], env: [['NAME', 'Ada']] },
    undefined,
    CATALOGUE,
  );
  expect(program).toMatchObject({
    steps: [{ text: 'hello Ada' }, { on: { port: 80 } }],
    onTerm: { exitCode: 0 },
  });
  expect(program).not.toHaveProperty('whole');
});
