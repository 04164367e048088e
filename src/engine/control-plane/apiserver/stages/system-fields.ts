/** The UID and creation time that validating admission sees. Models rest.FillObjectMetaSystemFields. */
import { streamSeed, WordStream } from '../../../../base/hashing/random-stream.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { randomUid } from '../../../../kube/notation/names.ts';
import { timeText } from '../../../../kube/notation/time.ts';
import { isShapedByUid } from '../../../../kube/schema/strategy/strategy.ts';
import { type Call, callWith, type StageWorld } from '../types.ts';

/** Derived from the request: a draw from the server's random stream would change the names in saved runs. */
function uidOf({ client, request, receivedAtUs }: Call): string {
  const random = new WordStream(Int32Array.from(streamSeed(request.id, `${client} ${receivedAtUs}`)), 0);
  return randomUid(() => random.next());
}

/** Returns the same call unless it creates an object. */
export function withSystemFields(call: Call, world: StageWorld): Call {
  const { object, info, current } = call;
  if (object === undefined || (info.verb !== 'create' && current?.object !== undefined)) return call;
  const uid = isShapedByUid(object) ? object.metadata.uid : uidOf(call);
  const creationTimestamp = timeText(call.receivedAtUs, world.epochSeconds);
  return callWith(call, { object: { ...object, metadata: { ...object.metadata, uid, creationTimestamp } } });
}

/** The fields to store: those that a webhook has seen, and never those that the client sent. */
export function systemFieldsOf(
  call: Call,
  object: KubeObject,
  world: StageWorld,
): readonly [uid: string, creationTimestamp: string] {
  const { uid, creationTimestamp } = object.metadata;
  const drawn = (isShapedByUid(object) && uid) || randomUid(() => world.next());
  const wasSeen =
    (uid === drawn || (uid !== undefined && uid === uidOf(call))) &&
    creationTimestamp === timeText(call.receivedAtUs, world.epochSeconds);
  return wasSeen ? [uid, creationTimestamp] : [drawn, timeText(world.nowUs, world.epochSeconds)];
}
