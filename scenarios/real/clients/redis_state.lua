-- Prints one line for each string, hash field, set member and stream entry of a Redis server:
--   redis-cli --eval redis_state.lua
-- Deadlines are left out. A value that wrongly expires shows as a missing line.
local lines = {}
local readers = {
  string = {"GET"}, hash = {"HGETALL"}, set = {"SMEMBERS"}, stream = {"XRANGE", "-", "+"},
}
for _, key in ipairs(redis.call("KEYS", "*")) do
  local kind = redis.call("TYPE", key).ok
  local reader = readers[kind]
  if not reader then return redis.error_reply("no reader for the type " .. kind) end
  local reply = redis.call(reader[1], key, unpack(reader, 2))
  if kind == "string" then reply = {reply} end
  for i = 1, #reply, kind == "hash" and 2 or 1 do
    local item = reply[i]
    if kind == "hash" then item = item .. " " .. reply[i + 1] end
    if kind == "stream" then item = item[1] .. " " .. table.concat(item[2], " ") end
    lines[#lines + 1] = key .. " " .. item
  end
end
table.sort(lines)
return lines
