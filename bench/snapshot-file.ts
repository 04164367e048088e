/** Writes a dump with 20 Pods on each node and 10 Pending Deployments. Its objects are as large as real ones. */
import { closeSync, openSync, writeSync } from 'node:fs';
import type { JsonObject, KubeObject } from '../src/kube/json/value.ts';
import { mergePatch } from '../src/kube/patch/merge-patch.ts';
import { printYaml } from '../src/kube/printers/yaml-json.ts';
import { applyDefaults } from '../src/kube/schema/defaults/defaults.ts';
import type { Pod, PodSpec } from '../src/kube/types/pod.ts';
import { ZONE } from '../src/scheduling/framework/node-info.ts';
import { byHost, deployment, node, pod, tainted } from '../src/scheduling/testing/objects.ts';

const TIME = '2026-03-02T08:00:00Z';
const IMAGE = `example.com/team/app@sha256:${'0123abcd'.repeat(8)}`;

const times = <T>(count: number, make: (i: number) => T): T[] =>
  Array.from({ length: count }, (_, i) => make(i));
const nodeName = (i: number): string => `ip-10-0-${i >> 8}-${i % 256}.eu-west-1.compute.internal`;

function fullPod(name: string, cpu: string, spec: Partial<PodSpec>): Pod {
  const probe = { httpGet: { path: '/healthz', port: 8080 } };
  const volumeMounts = times(3, (i) => ({ name: `config-${i}`, mountPath: `/etc/app/${i}`, readOnly: true }));
  const container = {
    name: 'main',
    image: IMAGE,
    env: times(10, (i) => ({ name: `SETTING_${i}`, value: name })),
    ports: [{ containerPort: 8080 }],
    resources: { requests: { cpu, memory: '256Mi' }, limits: { memory: '1Gi' } },
    livenessProbe: probe,
    readinessProbe: probe,
    volumeMounts,
  };
  const status = {
    conditions: ['PodReadyToStartContainers', 'Initialized', 'Ready', 'ContainersReady', 'PodScheduled'].map(
      (type) => ({ type, status: 'True', lastTransitionTime: TIME }),
    ),
    containerStatuses: [
      {
        name: 'main',
        image: IMAGE,
        imageID: IMAGE,
        ready: true,
        state: { running: { startedAt: TIME } },
        volumeMounts,
      },
    ],
  };
  const volumes = volumeMounts.map((mount) => ({ name: mount.name, configMap: { name: mount.name } }));
  return applyDefaults(
    mergePatch(pod(name, cpu, { ...spec, volumes, containers: [container] }), {
      status: spec.nodeName ? status : {},
    }),
  );
}

function* objectsOf(nodeCount: number): Generator<KubeObject> {
  for (let i = 0; i < nodeCount; i += 1) {
    const images = times(20, (n) => ({ names: [`${n}${IMAGE}`], sizeBytes: 1e8 }));
    const labels = { [ZONE]: `zone-${i % 3}`, pool: `pool-${i % 4}` };
    yield mergePatch(node(nodeName(i), i % 10 === 0 ? tainted(`team-${i % 3}`) : {}, labels), {
      status: { images },
    });
  }
  for (let app = 0; app < nodeCount * 2; app += 1) {
    const pods = times(10, (i) =>
      fullPod(`app${app}-${i}`, `${50 + ((app * 37) % 130)}m`, {
        nodeName: nodeName((app * 10 + i) % nodeCount),
      }),
    );
    yield* deployment(`app${app}`, pods).map((one) =>
      mergePatch(one, {
        metadata: { namespace: `team-${app % 30}` },
        status: one.kind === 'Pod' ? {} : { readyReplicas: 10 },
      }),
    );
  }
  for (let app = 0; app < 10; app += 1) {
    const spec = {
      nodeSelector: { pool: `pool-${app % 5}` },
      ...(app % 2 && { affinity: { podAntiAffinity: byHost(`big${app}`) } }),
    };
    yield* deployment(
      `big${app}`,
      times(5, (i) => fullPod(`big${app}-${i}`, '3', spec)),
    );
  }
}

export function writeSnapshot(path: string, nodeCount: number): void {
  const file = openSync(path, 'w');
  const isYaml = path.endsWith('.yaml');
  let before = isYaml ? 'apiVersion: v1\nitems:\n' : '{\n    "apiVersion": "v1",\n    "items": [\n';
  for (const one of objectsOf(nodeCount)) {
    const text = isYaml
      ? printYaml([one as JsonObject])
      : JSON.stringify(one, null, 4).replace(/^/gm, ' '.repeat(8));
    writeSync(file, before + text);
    before = isYaml ? '' : ',\n';
  }
  writeSync(file, isYaml ? 'kind: List\n' : '\n    ],\n    "kind": "List"\n}\n');
  closeSync(file);
}
