/** How the scheduler finds the user's plugins. Until their namespace exists, it sends no request for them. */
import { EXTENSIONS_NAMESPACE, KIND_LABEL } from '../../../../protocol/addons/extensions.ts';
import { type InformerConfig, storeOf } from '../../../client-go/informer.ts';
import type { Context } from '../../../sim/part.ts';
import type { SchedulerState } from '../types.ts';
import type { PluginEnvironment } from '../../../../scheduling/framework/user-plugin-record.ts';

export const PLUGIN_INFORMER: InformerConfig = {
  name: 'plugins',
  path: `/api/v1/namespaces/${EXTENSIONS_NAMESPACE}/configmaps`,
  labelSelector: `${KIND_LABEL}=plugin`,
  // A real plugin is compiled into kube-scheduler, so loading one must not depend on the scheduler's RBAC rules.
  credential: 'system:apiserver',
  watchInSeconds: 593,
};

/** Undefined if none is loaded. */
export function userPluginsOf({ informers }: SchedulerState): PluginEnvironment['configMaps'] | undefined {
  const store = informers.informers.get(PLUGIN_INFORMER.name)?.store;
  return store?.size ? store : undefined;
}

export function environmentOf(state: SchedulerState, context: Context): PluginEnvironment | undefined {
  const configMaps = userPluginsOf(state);
  return (
    configMaps && {
      configMaps,
      pods: storeOf(state.informers, 'pods'),
      nowInMs: context.epochSeconds * 1000 + Math.floor(context.nowUs / 1000),
      seed: Math.floor(context.random.next() * 2 ** 31),
    }
  );
}
