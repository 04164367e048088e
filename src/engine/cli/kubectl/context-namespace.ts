import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import { orUndefined } from '../../os/files/open.ts';
import { readOnlyView } from '../../os/machine-disk.ts';
import { KUBECONFIG_PATH } from './kubeconfig.ts';
import type { Disk } from './terminal/state.ts';

/** The first namespace other than `default` that a context in ~/.kube/config sets. It searches the text, because the YAML parser loads later. */
export const contextNamespaceOf: (disk: Disk) => string | undefined = memoizeByIdentity((disk: Disk) => {
  const text = orUndefined(() => readOnlyView(disk).read(KUBECONFIG_PATH)) ?? '';
  return /namespace"?:(?! default$)[ "']*([\w.-]*)/m.exec(text)?.[1];
});
