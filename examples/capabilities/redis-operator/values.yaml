standIn:
  version: v1beta2
  crds:
    redis.redis.redis.opstreelabs.in: Redis
    redisreplications.redis.redis.opstreelabs.in: RedisReplication
