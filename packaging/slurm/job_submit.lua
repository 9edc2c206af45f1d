-- Slurm job_submit script: rejects a job at submission if it requests more GPUs than Daymark would
-- permit. docs/guides/slurm.md explains how to install it, and how to call it from your own
-- job_submit.lua. It needs Lua 5.1 or later.
--
-- slurmctld holds its locks while this script runs. Jobs without GPUs are therefore not checked,
-- and a check times out after one second. After a timeout the job is accepted, and slurmctld logs it.

-- The GRES that count as GPUs. The prolog and the SPANK plugin read the same file.
local function configured_gres()
  local file = io.open("/etc/daymark/slurm/gres")
  local names = file and file:read("*l")
  if file then file:close() end
  return names or "gpu,npu"
end

-- To override these settings, define a table named `daymark` before this file is loaded.
local settings = {
  command = { "daymark" }, -- the command to run, as a list of arguments
  home = "/var/lib/daymark", -- DAYMARK_HOME for that command
  language = "en", -- or zh-Hans, zh-Hant
  seconds = 1, -- timeout of a check
  holds = 10, -- seconds for which an approval or a timeout is reused for other jobs
  gres = configured_gres(), -- names separated by commas
  strict = false, -- whether to reject jobs that could not be checked
}
for name, value in pairs(daymark or {}) do
  if type(value) == type(settings[name]) then
    settings[name] = value
  elseif type(value) ~= "function" then
    slurm.log_error("daymark: %s is not a known setting, or has the wrong type", tostring(name))
  end
end

-- The values that Slurm uses for unset numbers and for "no limit".
local unset = { [65534] = true, [65535] = true, [4294967294] = true, [4294967295] = true }

local function number_or(value, otherwise)
  if type(value) ~= "number" or value <= 0 or unset[value] then return otherwise end
  return value
end

local units = { k = 2 ^ 10, m = 2 ^ 20, g = 2 ^ 30, t = 2 ^ 40, p = 2 ^ 50 }

local is_counted = {}
for name in string.gmatch(settings.gres, "[^,%s]+") do is_counted[name] = true end

-- Counts the GPUs in one item: "gres:gpu", "gres:gpu:h20:2", "gres/gpu:h20=2", "gpu:1K".
local function gpus_of_item(item)
  local words = {}
  for word in string.gmatch(string.gsub(item, "^gres[:/]", ""), "[^:=/]+") do
    words[#words + 1] = word
  end
  local digits, unit = string.match(string.lower(words[#words] or ""), "^(%d+)([kmgtp]?)$")
  local count = #words > 1 and digits and tonumber(digits) * (units[unit] or 1) or 1
  if is_counted[words[1]] then return count end
  local is_share = words[1] == "mps" or words[1] == "shard" -- a share of one GPU
  return is_share and is_counted.gpu and count > 0 and 1 or 0
end

local function gpus_in(request)
  local sum = 0
  for item in string.gmatch(request or "", "[^,]+") do sum = sum + gpus_of_item(item) end
  return sum
end

-- Counts a job's GPUs, in whichever form it requests them. `get` returns a field of the request.
local function gpus_of(get)
  local tasks = number_or(get("num_tasks"), nil)
  local tasks_on_node = number_or(get("ntasks_per_node"), nil)
  local nodes = number_or(get("min_nodes"), 1)
  if tasks and tasks_on_node then nodes = math.max(nodes, math.ceil(tasks / tasks_on_node)) end
  tasks = tasks or nodes * (tasks_on_node or 1)
  local sockets = nodes * number_or(get("sockets_per_node"), 1)
  local most = math.max(gpus_in(get("tres_per_job")), gpus_in(get("tres_per_node")) * nodes,
    gpus_in(get("tres_per_socket")) * sockets, gpus_in(get("tres_per_task")) * tasks)
  local tasks_on_gpu = number_or(get("ntasks_per_tres"), nil)
  if most > 0 or not tasks_on_gpu or not is_counted.gpu then return most end
  return math.ceil(tasks / tasks_on_gpu)
end

local function quoted(word) return "'" .. string.gsub(word, "'", "'\\''") .. "'" end

-- Job names come from users. Remove shell metacharacters, because `command` may pass its arguments
-- to another shell.
local function plain(name) return (string.gsub(string.sub(name or "", 1, 64), "[^%w_.-]", "_")) end

local function command_for(gpus, name)
  local words = { "timeout", "-s", "KILL", tostring(settings.seconds) }
  for _, word in ipairs(settings.command) do words[#words + 1] = word end
  local question = { "gate", "ask", "--chips", string.format("%.0f", gpus), "--here", "0", "--queued",
    "--job", name, "--gate", "slurm", "--lang", settings.language, "--json" }
  for _, word in ipairs(question) do words[#words + 1] = word end
  for at, word in ipairs(words) do words[at] = quoted(word) end
  return "export DAYMARK_HOME=" .. quoted(settings.home) .. "; exec " .. table.concat(words, " ")
end

local silent_until = 0
local permitted = { gpus = 0, till = 0 } -- an approval also covers smaller jobs

-- Returns nil if the job is permitted, or the reason and a note on the gate's limits if it is
-- refused. Returns false and the cause if the check failed.
local function ask(gpus, name)
  local now = os.time()
  if gpus <= permitted.gpus and now < permitted.till then return nil end
  if now < silent_until then return false, "a recent check timed out" end
  local pipe = io.popen(command_for(gpus, name) .. " </dev/null 2>&1")
  local said = pipe and pipe:read("*a") or ""
  if pipe then pipe:close() end
  local verdict = string.match(said, '"verdict": *"(%a+)"')
  local reason = string.match(said, '"text": *"([^"]*)"')
  if verdict == "permitted" then
    permitted = { gpus = gpus, till = now + settings.holds }
    return nil
  end
  -- Neither too few GPUs on this machine nor an unreachable service says anything about the licence.
  local is_unknown = string.find(said, '"admission_chips"', 1, true) or string.find(said, '"net_unreachable"', 1, true)
  if verdict == "refused" and not is_unknown then
    return reason .. " " .. (string.match(said, '"note": *"([^"]*)"') or "")
  end
  if said ~= "" then return false, reason or string.match(said, "^[^\n]*") end
  silent_until = now + settings.holds
  return false, "no answer within " .. settings.seconds .. " s"
end

-- `name` is the job's name in the cluster quota service, if it has an allocation.
local function judge(gpus, name)
  if gpus == 0 then return slurm.SUCCESS end
  local reason, cause = ask(gpus, name)
  if reason == nil then return slurm.SUCCESS end
  if not reason then
    slurm.log_error("daymark: could not check %s with %.0f GPUs, so it is %s: %s", name, gpus,
      settings.strict and "refused" or "accepted", cause)
    if not settings.strict then return slurm.SUCCESS end
    reason = "Could not check whether the job is permitted. Try again, or contact the cluster administrator."
  end
  slurm.log_user("daymark: %.0f GPUs: %s", gpus, reason)
  return slurm.ESLURM_ACCESS_DENIED or 2002 -- slurm.ERROR would say "Unspecified error"
end

-- The parts of a heterogeneous job are submitted one after another, but run together. This table
-- has the running total of GPUs for each user and part.
local parts = {}

local function with_earlier_parts(job, gpus, user)
  local part = job.het_job_offset
  if type(part) ~= "number" or unset[part] then return gpus end
  if part == 0 or not parts[user] then parts[user] = {} end
  parts[user][part] = (parts[user][part - 1] or 0) + gpus
  return parts[user][part]
end

daymark = daymark or {}

-- Call this from slurm_job_submit. It returns slurm.SUCCESS, or the error code to pass on.
function daymark.submit(job, _, user)
  local gpus = gpus_of(function(field) return job[field] end)
  local together = with_earlier_parts(job, gpus, user or 0)
  return judge(gpus > 0 and together or 0, "slurm:new:" .. plain(job.name))
end

-- Call this from slurm_job_modify. It checks only changes that add GPUs. Slurm does not report
-- here how many tasks a queued job has.
function daymark.modify(job, record)
  local before = gpus_of(function(field) return record[field] end)
  local after = gpus_of(function(field)
    local value = job[field]
    if value == nil or unset[value] then return record[field] end
    return value
  end)
  return judge(after > before and after or 0, string.format("slurm:%.0f", record.job_id or 0))
end

slurm_job_submit = daymark.submit
slurm_job_modify = daymark.modify

return slurm.SUCCESS
