/** The captions of API calls and of a reconcile's result. */
import '../view-texts.ts';
import {
  type ApiCall,
  type Reconcile,
  REQUEST_TIMEOUT_IN_US,
} from '../../../../../protocol/addons/extension-controller.ts';
import type { Text } from '../../../../../protocol/text.ts';
import type { TextParams } from '../../../../kit/template.ts';

export interface Caption {
  readonly what: Text;
  readonly why: Text;
}

const MESSAGE_LENGTH_MAX = 150;

export const caption = (what: string, params: TextParams, why = what): Caption => ({
  what: { code: `reconcile.${what}`, params },
  why: { code: `reconcile.${why}.why`, params },
});

export const nameIn = (key: string): string => key.slice(key.indexOf('/') + 1);

export const shorten = (text: string, lengthMax = MESSAGE_LENGTH_MAX): string =>
  text.length > lengthMax ? `${text.slice(0, lengthMax - 1)}…` : text;

/** An error message without the object's and the client's names, which come before its point. */
const briefOf = (message: string, lengthMax = MESSAGE_LENGTH_MAX): string =>
  shorten(message.replace(/\S+(?: "[^"]*")? is forbidden: (?:User "[^"]*" )?/, ''), lengthMax);

/** The engine writes a missing value as a dash. */
const readable = (change: string): string => change.replace(': – → ', ' = ').replace(/ → –$/, ' → null');

const paramsOf = ({ line, kind, key, count = 0, resourceVersion = '', changes = [], error }: ApiCall) => ({
  line,
  kind,
  name: nameIn(key),
  count,
  version: resourceVersion,
  changes: shorten(changes.map(readable).join(', '), 70),
  code: error?.code ?? 0,
  reason: error?.reason ?? '',
  message: briefOf(error?.message ?? ''),
});

/** A call that completes without a request. */
export function localCallCaption(call: ApiCall, staleKey: string | undefined): Caption {
  const params = paramsOf(call);
  if (call.outcome === 'failed') return caption('badCall', params);
  if (call.verb === 'event') return caption('event', params);
  const what = call.outcome === 'missing' ? 'missing' : call.verb;
  return caption(
    what,
    { ...params, stale: nameIn(staleKey ?? '') },
    staleKey === undefined ? 'cache' : 'stale',
  );
}

export function requestCaption(call: ApiCall): Caption {
  const params = paramsOf(call);
  const { verb, changes = [] } = call;
  if (verb === 'get' || verb === 'list') return caption('uncached', params);
  if (verb === 'create') return caption(call.key.endsWith('-') ? 'generate' : 'create', params);
  if (verb !== 'update' && verb !== 'updateStatus') return caption(verb, params);
  const why = params.version === '' ? 'unconditional' : 'update';
  const [, from, to = ''] = /^spec\.replicas: (\d+) → (\d+)$/.exec(changes.join()) ?? [];
  if (from !== undefined) return caption('scale', { ...params, from: Number(from), to }, why);
  const [, path, value = ''] = /^(\S+): – → ([^→]*)$/.exec(changes.join()) ?? [];
  if (path !== undefined) return caption('set', { ...params, path, value }, why);
  return caption(changes.length > 0 ? 'change' : verb, params, why);
}

/** `wasApplied`: kube-apiserver carried out the request, whatever became of its response. */
export function responseCaption(call: ApiCall, wasApplied: boolean): Caption {
  const params = { ...paramsOf(call), timeout: REQUEST_TIMEOUT_IN_US };
  const { verb, error } = call;
  const isRead = verb === 'get' || verb === 'list';
  if (error === undefined) {
    if (isRead) return caption(call.outcome === 'missing' ? 'notFound' : `got.${verb}`, params, 'got');
    return caption(
      verb === 'create' ? 'created' : verb === 'delete' ? 'deleted' : 'updated',
      params,
      'written',
    );
  }
  if (error.code === 0) {
    const why = isRead ? 'throws' : wasApplied ? 'applied' : 'unknown';
    return caption(error.reason === 'Timeout' ? 'timeout' : 'disconnected', params, why);
  }
  const isExplained = error.reason === 'Conflict' || error.reason === 'AlreadyExists';
  return caption('rejected', params, isExplained ? error.reason : 'rejected');
}

export function resultCaption({ key, calls, error, requeueAfterInUs }: Reconcile, failures: number): Caption {
  const params = { key, delay: requeueAfterInUs ?? 0, failures };
  if (error !== undefined) {
    const thrown = { ...params, line: error.line, message: briefOf(error.message, 70) };
    return caption(error.line > 0 ? 'threw' : 'failed', thrown, 'backoff');
  }
  if (requeueAfterInUs !== undefined) return caption('done', params, 'requeue');
  const hasWritten = calls.some(({ verb }) => verb !== 'get' && verb !== 'list');
  return caption(hasWritten ? 'done' : 'unchanged', params);
}
