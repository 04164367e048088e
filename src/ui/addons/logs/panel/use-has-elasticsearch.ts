import { useHasServer } from '../../../widgets/server-query/use-has-server.ts';

export const useHasElasticsearch = (): boolean => useHasServer('logs', 'elasticsearch');
