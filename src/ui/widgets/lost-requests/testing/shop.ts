import type { Action } from '../../../../protocol/action.ts';
import { memoryJournal } from '../../../storage/journal.ts';
import { Session } from '../../../session/session.ts';
import { realEngine } from '../../../session/testing/real-engine.ts';
import { whenReady } from '../../../session/when-ready.ts';

const SECOND = 1_000_000;

const SERVICE = `apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  type: NodePort
  selector: { app: shop }
  ports: [{ port: 80, nodePort: 30080 }]
`;

/** Two web servers behind a port of every node. */
export const SHOP_MANIFEST = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 2 # enough for a quick run
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec:
      containers:
        - name: shop
          image: nginx:1.27
---
${SERVICE}`;

/** A page on which the shop has been open for a second when its Pods are replaced, and seven more seconds have passed. */
export async function shopWithoutPreStop(madeBy: 'manifest' | 'command' = 'manifest'): Promise<Session> {
  const session = new Session({
    port: realEngine(),
    frames: { nowInMs: () => 0, request: () => () => undefined },
    journal: memoryJournal(),
    seed: 1,
    preset: 'standard',
    settings: { reducedMotion: true },
  });
  await session.start();
  await whenReady(session.store);
  const act = async (action: Action, seconds: number) => {
    const atUs = Math.floor(session.playhead.us);
    await session.act(action);
    await new Promise<void>((done) => {
      session.ask({ kind: 'get-object', key: '', atUs: 0 }, ({ kind }) => {
        if (kind === 'object') done();
        return kind === 'object';
      });
    });
    await session.waitForFrontier(atUs + seconds * SECOND);
    session.playhead.seek(atUs + seconds * SECOND);
  };
  const kubectl = (line: string, files?: Readonly<Record<string, string>>): Action => ({
    kind: 'kubectl',
    session: 't1',
    line,
    ...(files === undefined ? {} : { files }),
  });
  if (madeBy === 'command')
    await act(kubectl('kubectl create deployment shop --image=nginx:1.27 --replicas=2'), 1);
  const file = madeBy === 'command' ? SERVICE : SHOP_MANIFEST;
  await act(kubectl('kubectl apply -f shop.yaml', { 'shop.yaml': file }), 12);
  const traffic = { url: 'http://192.0.2.10:30080/', perSecond: 40, keptConnections: 0, headers: [] };
  await act({ kind: 'traffic', traffic }, 1);
  await act(kubectl('kubectl rollout restart deployment/shop'), 7);
  return session;
}
