/** What kube-apiserver and kube-controller-manager create when a cluster starts: roles and their bindings, flow schemas, priority levels and the like. */
import { apiVersionOf, type KubeObject } from '../json/value.ts';
import objectData from './first-objects.json' with { type: 'json' };
import { must } from '../../base/assert.ts';
import { kindOf, type Resource, resourceOf } from './kinds.ts';

export interface InitialObject {
  readonly resource: Resource;
  /** Without uid, time and resource version. */
  readonly object: KubeObject;
}

/** All of them, by the resources that keep them. */
export function initialObjects(): readonly InitialObject[] {
  return Object.entries(objectData).flatMap(([path, objects]) => {
    const [group = '', version = '', plural = ''] = path.split('/');
    const resource = resourceOf(group, version, plural) as Resource;
    const apiVersion = apiVersionOf(group, version);
    return objects.map((object) => ({
      resource,
      object: { apiVersion, kind: resource.kind, ...object } as KubeObject,
    }));
  });
}

/** The objects of a manifest with what they are. */
export const withResources = (objects: readonly KubeObject[]): readonly InitialObject[] =>
  objects.map((object) => ({
    resource: must(kindOf(object.apiVersion, object.kind), 'every kind of an add-on is served'),
    object,
  }));
