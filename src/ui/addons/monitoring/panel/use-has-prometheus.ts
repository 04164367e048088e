import { useHasServer } from '../../../widgets/server-query/use-has-server.ts';

export const useHasPrometheus = (): boolean => useHasServer('prometheus', 'prometheus');
