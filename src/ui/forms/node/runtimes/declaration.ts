import { declareForm, type ReadingOf } from '../../declare.ts';

export const declaration = declareForm({
  name: 'runtimes',
  place: 'runtime',
  summary: "Each node's chain from the kubelet to a container. `hide:` leaves out a part's name.",
  appliesTo: ['nodes', 'nodes/*'],
  alsoDraws: 'Parts',
  options: [
    'hide:kubelet',
    'hide:dockershim',
    'hide:cri-dockerd',
    'hide:dockerd',
    'hide:containerd',
    'hide:cri-o',
    'hide:runc',
    'with:removal',
    'with:restart',
    'reached:kubelet',
    'reached:adapter',
    'reached:docker',
    'reached:runtime',
    'reached:oci',
  ],
  keyFor: ({ key }) => /^(?:nodes|kubelet|containerd)\//.test(key) && `nodes/${key.split('/')[1]}`,
});

export type Reading = ReadingOf<typeof declaration>;
