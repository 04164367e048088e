import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { validateDefinition } from '../../../src/kube/schema/custom-resources/definition-validation.ts';
import type { Definition } from '../../../src/kube/schema/custom-resources/definition.ts';
import { applyDefaults } from '../../../src/kube/schema/defaults/defaults.ts';
import type { FieldError } from '../../../src/kube/api/field-error.ts';
import { prepareForCreate } from '../../../src/kube/schema/strategy/strategy.ts';
import { gatewayDefinitions } from '../../../src/engine/addons/ingress/gateway-api/definitions.ts';
import { parseScenario } from '../../../src/engine/world/scenario-file/scenario.ts';
import { createTimeline, createWorld, type Timeline } from '../../../src/engine/world/world.ts';

const SCENARIO = readFileSync(
  join(import.meta.dirname, '../../../src/engine/world/scenarios/canary-by-route.yaml'),
  'utf8',
);

function play(seed: number): Timeline {
  const { preset, steps, untilUs } = parseScenario(SCENARIO);
  const timeline = createTimeline(createWorld(preset, seed));
  for (const { atUs, action } of steps) {
    timeline.run(atUs);
    timeline.act(atUs, action);
  }
  timeline.run(untilUs);
  return timeline;
}

/** The backends of the requests from outside, in the order of the access log. */
const backendsOf = ({ simulator }: Timeline): readonly string[] =>
  simulator.trace
    .events()
    .flatMap((event) =>
      event.kind === 'log' ? (/ 200 \d+ .* \[default_(\w+)_80\]/.exec(event.text)?.[1] ?? []) : [],
    );

test('an HTTPRoute gives a tenth of 2,000 requests to the canary, the same ones at every run of a seed', () => {
  const backends = backendsOf(play(42));
  expect(backends).toHaveLength(2000);
  const share = backends.filter((name) => name === 'new').length / backends.length;
  expect(Math.abs(share - 0.1)).toBeLessThan(0.02);
  expect(backendsOf(play(42))).toEqual(backends);
});

test('where nobody has installed the Gateway API kubectl says so', () => {
  const timeline = createTimeline(createWorld('standard', 42));
  timeline.run(4_000_000);
  const files = {
    'x.yaml':
      'apiVersion: gateway.networking.k8s.io/v1\nkind: HTTPRoute\nmetadata: { name: shop }\nspec: {}\n',
  };
  timeline.act(timeline.frontierUs, {
    kind: 'kubectl',
    session: 't1',
    line: 'kubectl apply -f x.yaml',
    files,
  });
  timeline.run(8_000_000);
  const said = timeline.simulator.trace
    .events()
    .flatMap((event) => (event.kind === 'log' && event.part === 'kubectl' ? [event.text] : []));
  expect(said.join('\n')).toContain(
    'no matches for kind "HTTPRoute" in version "gateway.networking.k8s.io/v1"\nensure CRDs are installed first',
  );
});

test.each(gatewayDefinitions())('the server would take the definition of $spec.names.kind', (definition) => {
  const errors: FieldError[] = [];
  validateDefinition(prepareForCreate(applyDefaults(definition)) as Definition, errors);
  expect(errors).toEqual([]);
});
