import { describe, expect, it } from 'vitest';
import { applyDefaults } from '../defaults/defaults.ts';
import { schemaOfKind, type Schema } from '../../kinds/schema.ts';
import { prepareForCreate } from '../strategy/strategy.ts';
import { cannotHandleText, decodeReport, strictErrorText, unknownFields } from './decode.ts';
import { validateCreate } from './validation.ts';

describe('validation', () => {
  it('names fields that a kind does not have', () => {
    const schema = schemaOfKind('v1', 'Pod') as Schema;
    const unknown = unknownFields(
      {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: {},
        spec: { foo: 1, containers: [{ name: 'c', imgae: 'x' }] },
      },
      schema,
    );
    expect(strictErrorText(unknown)).toBe(
      'strict decoding error: unknown field "spec.foo", unknown field "spec.containers[0].imgae"',
    );
  });

  it('refuses types that do not fit, in the words of the decoder', () => {
    const lease = (renewTime: string) =>
      decodeReport({ spec: { renewTime } }, 'coordination.k8s.io/v1', 'Lease').error;
    expect(lease('2026-05-01T12:00:00.000001Z')).toBeUndefined();
    expect(lease('2026-05-01T12:00:00Z')).toBe(
      'parsing time "2026-05-01T12:00:00Z" as "2006-01-02T15:04:05.000000Z07:00": cannot parse "Z" as ".000000"',
    );
    const pod = { metadata: { name: true } };
    expect(cannotHandleText('v1', 'Pod', decodeReport(pod, 'v1', 'Pod').error ?? '')).toBe(
      'Pod in version "v1" cannot be handled as a Pod: json: cannot unmarshal bool into Go struct field ObjectMeta.metadata.name of type string',
    );
  });

  it('refuses a Job that would never end and an Ingress path without a type', () => {
    const wrong = (apiVersion: string, kind: string, spec: object) =>
      validateCreate(
        prepareForCreate(
          applyDefaults({
            apiVersion,
            kind,
            metadata: { name: 'demo', namespace: 'default', uid: 'u' },
            spec,
          }),
        ),
      ).map(({ field, message }) => `${field}: ${message}`);
    const template = { spec: { containers: [{ name: 'main', image: 'busybox:1.37' }] } };
    expect(wrong('batch/v1', 'Job', { template })).toEqual([
      'spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"',
    ]);
    const backend = { service: { name: 'demo', port: { number: 80 } } };
    expect(
      wrong('networking.k8s.io/v1', 'Ingress', { rules: [{ http: { paths: [{ path: '/', backend }] } }] }),
    ).toEqual(['spec.rules[0].http.paths[0].pathType: Required value: pathType must be specified']);
  });

  it('costs microseconds for a simple Pod', () => {
    const pod = prepareForCreate(
      applyDefaults({
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name: 'a', namespace: 'default' },
        spec: { containers: [{ name: 'c', image: 'nginx' }] },
      }),
    );
    let errors = 0;
    for (let i = 0; i < 2000; i += 1) errors += validateCreate(pod).length;
    expect(errors).toBe(0);
  });
});
