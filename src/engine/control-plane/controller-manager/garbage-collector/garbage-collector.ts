/** The garbage collector: what belonged to a deleted object is deleted too, or let go. Models pkg/controller/garbagecollector. */
import type { Controller } from '../../../client-go/controller.ts';
import type { InformerConfig } from '../../../client-go/informer.ts';
import { EMPTY_GRAPH, type Graph, observe } from './graph.ts';
import { proceed, reconcile } from './reconcile.ts';

const NO_INFORMERS: readonly InformerConfig[] = [];

export const garbageCollector: Controller<Graph> = {
  name: 'garbage-collector',
  workers: 20,
  informers: ['replicasets'],
  hearsAll: true,
  watches: ({ custom }) => custom?.informers ?? NO_INFORMERS,
  initial: EMPTY_GRAPH,
  observe,
  reconcile,
  proceed,
  begun: (memory, _key, plan) => (plan.remember as Graph | undefined) ?? memory,
};
