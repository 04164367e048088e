import { expect, test } from 'vitest';
import type { Container } from '../../../kube/types/pod.ts';
import { criSecurityOf } from './security-context.ts';
import { pod } from './testing/kubelet-world.ts';

function securityOf(ofPod: object, ofContainer: object) {
  const object = pod('web', { securityContext: ofContainer }, { securityContext: ofPod });
  return criSecurityOf(object, object.spec.containers[0] as Container, '0');
}

test("a container's settings take precedence over the Pod's, field by field", () => {
  expect(securityOf({ runAsUser: 1000, runAsGroup: 3000 }, { runAsUser: 2000 })).toEqual({
    security: { runAsUser: 2000, runAsGroup: 3000 },
  });
});

test("a container can opt out of the Pod's runAsNonRoot", () => {
  expect(securityOf({ runAsNonRoot: true }, {})).toEqual({
    error: expect.stringContaining('image will run as root'),
  });
  expect(securityOf({ runAsNonRoot: true }, { runAsNonRoot: false })).toEqual({});
});
