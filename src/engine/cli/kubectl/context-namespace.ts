import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import { orUndefined } from '../../os/files/open.ts';
import { readOnlyView } from '../../os/machine-disk.ts';
import { KUBECONFIG_PATH } from './kubeconfig.ts';
import type { Disk } from './terminal/state.ts';

/** Whether a context in ~/.kube/config sets a namespace. It searches the text, because the YAML parser loads later. */
export const hasContextNamespace: (disk: Disk) => boolean = memoizeByIdentity((disk: Disk) =>
  /namespace"?:(?! default$)/m.test(orUndefined(() => readOnlyView(disk).read(KUBECONFIG_PATH)) ?? ''),
);
