/** Models kubectl pkg/cmd/create: deployment, job, cronjob. */
import { createDeployment } from '../generators.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { listOfFlag, valueOfFlag, type CommandLine } from '../command-line.ts';
import type { Shell } from '../types.ts';
import type { Creation } from './creation.ts';

/** kubectl create deployment. */
export function deployment(line: CommandLine, _: Shell, name: string): Creation | string {
  const images = listOfFlag(line, 'image');
  if (images.length > 1 && line.rest.length > 0) return 'cannot specify multiple --image options and command';
  const port = Number(valueOfFlag(line, 'port') || '-1');
  const object = createDeployment({
    name,
    images,
    replicas: Number(valueOfFlag(line, 'replicas') || '1'),
    command: line.rest,
    ...(port < 0 ? {} : { port }),
  });
  return { object, failing: 'failed to create deployment: ' };
}

function templateOf(line: CommandLine, name: string, restartPolicy: string): object {
  const container = {
    name,
    image: valueOfFlag(line, 'image'),
    ...(line.rest.length > 0 ? { command: line.rest } : {}),
    resources: {},
  };
  return { metadata: {}, spec: { containers: [container], restartPolicy } };
}

/** kubectl create job --image. */
export function job(line: CommandLine, _: Shell, name: string): Creation | string {
  const object: KubeObject = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name },
    spec: { template: templateOf(line, name, 'Never') },
    status: {},
  };
  return { object, failing: 'failed to create job: ' };
}

/** kubectl create job --from=cronjob/NAME. */
export function jobFrom(cronJob: KubeObject, name: string): Creation | string {
  if (cronJob.kind !== 'CronJob') return `unknown object type *v1.${cronJob.kind}`;
  const { jobTemplate } = cronJob['spec'] as {
    readonly jobTemplate: Pick<KubeObject, 'metadata'> & { readonly spec: object };
  };
  const { labels, annotations } = jobTemplate.metadata ?? {};
  const owner = {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    name: cronJob.metadata.name ?? '',
    uid: cronJob.metadata.uid ?? '',
    controller: true,
  };
  const object: KubeObject = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name,
      annotations: { 'cronjob.kubernetes.io/instantiate': 'manual', ...annotations },
      ...(labels ? { labels } : {}),
      ownerReferences: [owner],
    },
    spec: jobTemplate.spec,
    status: {},
  };
  return { object, failing: 'failed to create job: ' };
}

/** kubectl create cronjob. */
export function cronJob(line: CommandLine, _: Shell, name: string): Creation | string {
  const template = templateOf(line, name, valueOfFlag(line, 'restart') || 'OnFailure');
  const object: KubeObject = {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name },
    spec: {
      schedule: valueOfFlag(line, 'schedule'),
      jobTemplate: { metadata: { name }, spec: { template } },
    },
    status: {},
  };
  return { object, failing: 'failed to create cronjob: ' };
}
