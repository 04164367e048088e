import type { FilterPlugin } from '../framework.ts';

const WRONG_NAME = { resolvable: false, reasons: ["node(s) didn't match the requested node name"] };

/** Models plugins/nodename node_name.go. */
export const nodeName: FilterPlugin = {
  name: 'NodeName',
  prepare: ({ pod }) => {
    const wanted = pod.spec.nodeName;
    return { signature: wanted ?? '', check: ({ name }) => (!wanted || wanted === name ? null : WRONG_NAME) };
  },
  mayHelp: (_pod, event) => event.on === 'node' && event.old === null,
};
